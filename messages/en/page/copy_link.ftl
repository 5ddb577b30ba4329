### Texts beside a link that the user can copy.

reproducesPanic = This link reproduces it:
copy = Copy link
copied = Copied.
notCopied = The link is selected. Copy it with the keyboard.
