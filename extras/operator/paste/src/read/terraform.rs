//! Terraform is not read: what its keys mean depends on a provider. Its blocks are taken out, and reported in one line.

use super::{DESCRIBE_START, Line};
use crate::facts::Facts;

pub(super) fn extract(lines: &mut [Line], facts: &mut Facts) {
    let begins_block = |text: &str| {
        text.ends_with('{')
            && regex!(r#"^(?:[+~-] )?(?:(?:resource|data|module|variable|provider|output)(?: +"[\w-]+"){1,2}|terraform|locals) *\{"#)
                .is_match(text)
    };
    let mut depth = 0;
    for line in lines.iter_mut().filter(|line| !line.commented) {
        // A block may have been cut off before a listing.
        if line.text.starts_with(DESCRIBE_START) {
            depth = 0;
        } else if depth > 0 || begins_block(&line.text) {
            depth = (depth + line.text.matches('{').count()).saturating_sub(line.text.matches('}').count());
            line.text.clear();
            if !std::mem::replace(&mut facts.has_terraform, true) {
                facts.unread.insert(line.number, "Terraform is not supported.".into());
            }
        }
    }
}
