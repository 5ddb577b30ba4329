// @ts-check
// The gallery's copy buttons.

for (const button of document.querySelectorAll('.code button')) {
  const label = button.textContent;
  const code = /** @type {Element} */ (button.previousElementSibling);
  button.addEventListener('click', async () => {
    try {
      await navigator.clipboard.writeText(code.textContent);
      button.textContent = 'Copied';
    } catch {
      // Pages served without HTTPS have no clipboard.
      getSelection()?.selectAllChildren(code);
      button.textContent = 'Press Ctrl+C or ⌘C';
    }
  });
  button.addEventListener('blur', () => {
    button.textContent = label;
  });
}
