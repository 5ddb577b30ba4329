/** Gives each block of code a button that copies it. The body has the labels as `data-` attributes. */
export function addCopyButtons(): void {
  const { copy = '', copied = '', notCopied = '' } = document.body.dataset;
  for (const code of document.querySelectorAll('.copyable > pre')) {
    const button = Object.assign(document.createElement('button'), { type: 'button', textContent: copy });
    button.ariaLive = 'polite';
    button.addEventListener('click', async () => {
      try {
        // With its last line end, a pasted command would run before the user has put in their own address.
        await navigator.clipboard.writeText(code.textContent.trimEnd());
        button.textContent = copied;
      } catch {
        // Pages served without HTTPS have no clipboard.
        getSelection()?.selectAllChildren(code);
        button.textContent = notCopied;
      }
    });
    button.addEventListener('blur', () => {
      button.textContent = copy;
    });
    code.after(button);
  }
}
