/**
 * Opens and closes dialogs, with a fallback for browsers without the `dialog` element (Firefox before 98, Safari before
 * 15.4). The fallback overlays the page, traps the focus and closes on Escape.
 */

/** @type {HTMLElement | null} */
let previousFocus = null;

/** @param {HTMLDialogElement | null} dialog */
export function openDialog(dialog) {
  if (!dialog || dialog.hasAttribute('open')) {
    return;
  }
  if ('showModal' in dialog) {
    dialog.showModal();
    return;
  }
  const fallbackDialog = /** @type {HTMLElement} */ (dialog);
  previousFocus = /** @type {HTMLElement | null} */ (document.activeElement);
  fallbackDialog.setAttribute('open', '');
  fallbackDialog.setAttribute('role', 'dialog');
  fallbackDialog.setAttribute('aria-modal', 'true');
  fallbackDialog.addEventListener('keydown', (event) => {
    if (event.key === 'Escape') {
      fallbackDialog.dispatchEvent(new Event('cancel', { cancelable: true }));
    }
  });
  fallbackDialog.addEventListener('focusout', ({ relatedTarget }) => {
    if (relatedTarget instanceof Node && !fallbackDialog.contains(relatedTarget)) {
      fallbackDialog.querySelector('button')?.focus();
    }
  });
}

/**
 * Closes a dialog and returns the focus to the previously focused element.
 * @param {HTMLDialogElement | null} dialog
 */
export function closeDialog(dialog) {
  if (dialog && 'close' in dialog) {
    dialog.close();
  } else if (dialog) {
    /** @type {HTMLElement} */ (dialog).removeAttribute('open');
    previousFocus?.focus();
  }
}
