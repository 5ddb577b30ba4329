//! Reads a why-question from the page's object, field by field: a deserializer would add 2 % to the module.

use js_sys::Reflect;
use view::why::Question;
use wasm_bindgen::JsValue;

/// Nothing when a field is missing, or when there is no such kind.
pub fn read(question: &JsValue) -> Option<Question> {
    let field = |name: &str| Reflect::get(question, &name.into()).ok();
    let text = |name: &str| field(name)?.as_string();
    let number = |name: &str| field(name)?.as_f64();
    let partition = || text("partition");
    let offset = || number("offset").map(|offset| offset as i64);
    let broker = || number("broker").map(|broker| broker as i32);
    let n = || number("n").map(|n| n as u32);
    Some(match text("kind")?.as_str() {
        "record" => Question::Record { partition: partition()?, offset: offset()? },
        "readable" => Question::Readable { consumer: text("consumer")?, partition: partition()?, offset: offset()? },
        "acknowledgement" => Question::Acknowledgement { producer: text("producer")?, n: n()? },
        "loss" => Question::Loss { producer: text("producer")?, n: n()? },
        "high-watermark" => Question::HighWatermark { partition: partition()?, broker: broker() },
        "leadership" => Question::Leadership { partition: partition()? },
        "membership" => Question::Membership { partition: partition()?, broker: broker()? },
        "parked" => Question::Parked { key: text("key")? },
        "message" => Question::Message { key: text("key")? },
        "producer" => Question::Producer { node: text("node")? },
        "consumer" => Question::Consumer { node: text("node")? },
        "last-stable-offset" => Question::LastStableOffset { partition: partition()? },
        "transaction" => Question::Transaction { producer: text("producer")? },
        "lag" => Question::Lag { group: text("group")?, partition: partition()? },
        "rebalance" => Question::Rebalance { group: text("group")? },
        "commit" => Question::Commit { consumer: text("consumer")? },
        "session" => Question::Session { broker: broker()? },
        "metadata" => Question::Metadata { broker: broker()? },
        "quorum" => Question::Quorum,
        "controller" => Question::Controller { node: text("node")? },
        "refusal" => Question::Refusal { position: number("position")? as u64 },
        "last-refusal" => Question::LastRefusal { node: text("node")? },
        _ => return None,
    })
}
