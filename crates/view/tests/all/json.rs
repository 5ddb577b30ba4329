//! `view::json` writes the same text as `serde_json`.

use std::collections::BTreeMap;

use scenario::catalog;
use serde::Serialize;
use view::board::viewport::Viewport;
use view::session::SessionView;

#[track_caller]
fn check(value: &impl Serialize) {
    assert_eq!(view::json::to_string(value), serde_json::to_string(value).unwrap());
}

#[test]
fn numbers_at_their_limits() {
    check(&[i64::MIN, -10, -1, 0, 9, 10, i64::MAX]);
    check(&(u64::MAX, u32::MAX, u16::MAX, u8::MAX, i32::MIN, i16::MIN, i8::MIN));
}

#[test]
fn texts_with_escapes_and_commas() {
    check(&String::from_iter('\0'..='\u{100}'));
    check(&["", ",", "\"", "\\", "a\",", "…\n😀"]);
    check(&',');
}

#[test]
fn empty_and_nested_containers() {
    check(&(Vec::<u8>::new(), vec![vec![], vec![None, Some(true), Some(false)]], ()));
    check(&[BTreeMap::new(), BTreeMap::from([("a\",", 1), ("b", 2)])]);
}

#[test]
fn floats_tuple_structs_and_variants_with_data() {
    #[derive(Serialize)]
    struct Pair(u8, f32);
    #[derive(Serialize)]
    enum Variant {
        Unit,
        Newtype(Pair),
        Tuple(f64, f64),
        Struct { a: f64, b: bool },
    }
    check(&[
        Variant::Unit,
        Variant::Newtype(Pair(1, 0.1)),
        Variant::Tuple(-3.0, f64::NAN),
        Variant::Struct { a: 0.25, b: true },
    ]);
}

#[test]
#[should_panic(expected = "does not support")]
fn a_key_that_is_no_string_is_rejected() {
    view::json::to_string(&BTreeMap::from([(1, 2)]));
}

#[test]
fn the_views_of_a_story() {
    let mut session = SessionView::open(catalog::find("the_life_of_a_batch").unwrap().text).unwrap();
    let timeline = session.timeline(0);
    let end = timeline.end.position;
    let board = session.board(end, &Viewport { records: 8, max_fields: 8, ..Viewport::default() });
    check(&timeline);
    check(&board);
    check(&session.ledger(10));
}

#[test]
fn floats_with_few_decimals_are_written_like_any_other() {
    let floats = [0.0, -0.0, 0.001, 0.0004, 0.07, 1.0, 10.5, -10.5, 16.667, 1.005, 3_599_999.999, 4_294_967.295, 5e6];
    assert_eq!(view::json::to_string(&floats), serde_json::to_string(&floats).unwrap());
}
