mod catalog;
mod events;
mod inspector;
mod ledger;
mod stories;
mod why;
