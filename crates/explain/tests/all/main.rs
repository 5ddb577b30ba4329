mod catalog;
mod events;
mod inspector;
mod ledger;
mod narration;
mod stories;
mod why;
