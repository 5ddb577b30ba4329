//! Drives the built `<highwater-playground>` in the test page through the DOM, and holds it against the bindings.
//!
//! The test runner serves only this crate's folder, so `npm run build` puts a copy of the built page into it.

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{CustomEvent, Document, Element, Event};

const STORY: &str = "cluster brokers=3
topic orders assignment=1,2,3
begin
say start \"Broker 1 leads.\"
crash b1
run until orders-0 leader=2
say elected \"Broker 2 leads.\"
run 1s
";

fn document() -> Document {
    web_sys::window().and_then(|window| window.document()).expect("the tests run in a page")
}

/// Listens from now on for the first event with one of these names.
fn next_event(target: &Element, names: &[&str]) -> impl Future<Output = Event> + use<> {
    let event = Promise::new(&mut |resolve, _| {
        names.iter().for_each(|name| target.add_event_listener_with_callback(name, &resolve).unwrap());
    });
    async { event.await.unwrap().unchecked_into() }
}

/// Puts an element with this story into the page, and waits until it is ready or reports trouble.
async fn embed(story: &str) -> (Element, Event) {
    let body = document().body().unwrap();
    // One after the other: with many requests at once to the test runner's server, this test sometimes never ends.
    for part in ["", ".mounted", ".engine", ".xz-decompress", ".beyond"] {
        let script = document().create_element("script").unwrap();
        script.set_attribute("type", "module").unwrap();
        script.set_attribute("src", &format!("/dist/highwater-playground{part}.js")).unwrap();
        body.append_child(&script).unwrap();
        assert_eq!(next_event(&script, &["load", "error"]).await.type_(), "load", "run `npm run build` first");
    }

    let element = document().create_element("highwater-playground").unwrap();
    element.set_inner_html(&format!("<script type=\"text/x-highwater\">{story}</script>"));
    let outcome = next_event(&element, &["highwater-ready", "highwater-trouble"]);
    // At the top, because the element loads only once it is in view.
    body.prepend_with_node_1(&element).unwrap();
    (element, outcome.await)
}

fn get(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap()
}

/// Calls `seek` and returns the detail of the event that reports the new position.
async fn seek(element: &Element, place: &str) -> JsValue {
    let moved = next_event(element, &["highwater-position"]);
    get(element, "seek").unchecked_into::<Function>().call1(element, &place.into()).unwrap();
    moved.await.unchecked_into::<CustomEvent>().detail()
}

#[wasm_bindgen_test]
async fn the_element_seeks_to_a_caption_and_back() {
    let (element, outcome) = embed(STORY).await;
    assert_eq!(outcome.type_(), "highwater-ready");
    let at_start = get(&element, "digest");

    let detail = seek(&element, "elected").await;
    let timeline = bindings::open(STORY, None, None, None, None).unwrap().timeline(0.0);
    let caption = get(&get(&timeline, "captions"), "1");
    assert_eq!(get(&detail, "caption"), "elected");
    assert_eq!(get(&detail, "position"), get(&caption, "position"));
    assert!(element.shadow_root().unwrap().text_content().unwrap().contains("Broker 2 leads."));
    assert_ne!(get(&element, "digest"), at_start);

    seek(&element, "start").await;
    assert_eq!(get(&element, "digest"), at_start);
    element.remove();
}

#[wasm_bindgen_test]
async fn the_element_reports_a_broken_story() {
    let (element, outcome) = embed("cluster brokers=3\ncrash b9").await;
    assert_eq!(outcome.type_(), "highwater-trouble");
    assert_eq!(get(&outcome.unchecked_into::<CustomEvent>().detail(), "kind"), "story-broken");
    element.remove();
}
