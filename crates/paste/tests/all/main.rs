mod choices;
mod forms;
mod other_tools;

use paste::layout::Layout;
use paste::words::commas;

fn layout(text: &str) -> Layout {
    paste::resolve(&paste::read(text).unwrap(), &Default::default()).unwrap()
}

/// Each partition as `name leader replicas isr elr`, with the ISR sorted and `-` for none.
fn partitions(layout: &Layout) -> Vec<String> {
    let ids = |ids: &[i32]| if ids.is_empty() { "-".into() } else { commas(ids) };
    let rows = layout.partitions().map(|(name, p)| {
        let mut isr = p.isr.clone();
        isr.sort();
        format!("{name} {} {} {} {}", ids(p.leader.as_slice()), ids(&p.replicas), ids(&isr), ids(&p.elr))
    });
    rows.collect()
}

fn notes(layout: &Layout) -> String {
    layout.notes.iter().map(|note| format!("{note}\n")).collect()
}
