//! Adds racks and network splits to a board, the snapshot of the cluster that the page draws.
//!
//! A rack's *controls* are the commands that the user can run on it. A *cut* link delivers nothing until it is
//! *healed*, and a rack is *isolated* if all links between its brokers and the other brokers are cut.

use replication::base::set::Set;
use scenario::language::command::Command;
use scenario::language::token::in_quotes;
use scenario::session::Session;

use crate::act;
use crate::board::{Board, BrokerView, LinkState, ProcessState, RackControl, RackState, RackView, SplitView};

#[inline(never)]
pub fn add_racks(board: &mut Board) {
    let mut racks: Vec<RackView> = Vec::new();
    for name in board.brokers.iter().filter_map(|broker| broker.rack.as_ref()) {
        if racks.iter().all(|rack| rack.name != *name) {
            racks.push(rack(board, name));
        }
    }
    let ends = ends_of_other_cuts(board, &racks);
    for rack in &mut racks {
        let mut members = board.brokers.iter().filter(|broker| rack.brokers.contains(&broker.id));
        if rack.isolated || members.any(|broker| ends.contains(&broker.node.as_str())) {
            rack.controls.push(RackControl { command: "heal", line: format!("heal {}", rack.target) });
        }
    }
    board.racks = (!racks.is_empty()).then_some(racks);
}

/// The nodes at both ends of each cut link that touches no isolated rack. A link that touches one is left out, because
/// only the isolated rack offers to heal it.
fn ends_of_other_cuts<'a>(board: &'a Board, racks: &[RackView]) -> Set<&'a str> {
    let (mut isolated_nodes, mut ends) = (Set::new(), Set::new());
    for broker in &board.brokers {
        if racks.iter().any(|rack| rack.isolated && rack.brokers.contains(&broker.id)) {
            isolated_nodes.insert(broker.node.as_str());
        }
    }
    for link in board.links.iter().filter(|link| link.state == LinkState::Cut) {
        let (from, to) = (link.from.as_str(), link.to.as_str());
        if !isolated_nodes.contains(&from) && !isolated_nodes.contains(&to) {
            ends.insert(from);
            ends.insert(to);
        }
    }
    ends
}

fn rack(board: &Board, name: &String) -> RackView {
    let (inside, outside): (Vec<&BrokerView>, _) = board.brokers.iter().partition(|it| it.rack.as_ref() == Some(name));
    let state = match inside.iter().filter(|broker| broker.state == ProcessState::Down).count() {
        0 => RackState::Up,
        down if down == inside.len() => RackState::Down,
        _ => RackState::PartlyDown,
    };
    let sides = [&inside, &outside].map(|side| Vec::from_iter(side.iter().map(|broker| broker.node.clone())));
    let isolated = !outside.is_empty() && is_split(board, &sides);
    let needs_no_quotes = name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    let target = format!("rack={}", if needs_no_quotes { name.clone() } else { in_quotes(name) });
    let controls = [
        ("crash", state != RackState::Down),
        ("start", state != RackState::Up),
        ("isolate", !isolated && !outside.is_empty()),
    ];
    let controls = controls.into_iter().filter(|(_, is_possible)| *is_possible);
    RackView {
        name: name.clone(),
        brokers: inside.iter().map(|broker| broker.id).collect(),
        state,
        isolated,
        controls: controls.map(|(command, _)| RackControl { command, line: format!("{command} {target}") }).collect(),
        target,
    }
}

/// Adds the splits (two sets of processes that cannot reach each other) that still exist. The network knows
/// only single cuts, so the splits come from the acts up to the board's position.
#[inline(never)]
pub fn add_splits(board: &mut Board, session: &Session) {
    if board.links.is_empty() {
        return;
    }
    for executed in session.acts().filter(|executed| executed.from.position < board.position) {
        let Command::Split(names) = &executed.line.command else { continue };
        let sides = names.each_ref().map(|side| act::resolve(side, executed, session.history()));
        if is_split(board, &sides) && board.splits.iter().flatten().all(|known| known.sides != sides) {
            let crosses = |from: &String, to: &String| sides[0].contains(from) && sides[1].contains(to);
            for link in board.links.iter_mut().filter(|link| link.purpose.is_none()) {
                if crosses(&link.from, &link.to) || crosses(&link.to, &link.from) {
                    link.split = Some(true);
                }
            }
            board.splits.get_or_insert_default().push(SplitView { sides, heal: "heal" });
        }
    }
}

/// Whether all traffic between the two sides is cut, in both directions.
fn is_split(board: &Board, [side, other]: &[Vec<String>; 2]) -> bool {
    let cuts = board.links.iter().filter(|link| link.state == LinkState::Cut && link.purpose.is_none());
    let crossing = cuts.filter(|link| {
        side.contains(&link.from) && other.contains(&link.to) || side.contains(&link.to) && other.contains(&link.from)
    });
    // Each pair of processes has one link in each direction.
    crossing.count() == 2 * side.len() * other.len()
}
