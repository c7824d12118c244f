/** A frame without `allow-forms` gets no `submit` event, although no form of Synod sends anything. This raises it. */
export function submitFormsByScript(): void {
  const submit = (event: Event, form: HTMLFormElement | null): void => {
    if (form === null || event.defaultPrevented) return;
    event.preventDefault();
    if (form.reportValidity()) form.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
  };
  addEventListener('click', (event) => {
    const button = event.target instanceof Element ? event.target.closest('button') : null;
    if (button?.type === 'submit') submit(event, button.form);
  });
  addEventListener('keypress', (event) => {
    const form = event.key === 'Enter' && event.target instanceof HTMLInputElement ? event.target.form : null;
    // Enter clicks a form's button, if it has one.
    if (![...(form?.elements ?? [])].some((one) => (one as HTMLButtonElement).type === 'submit')) submit(event, form);
  });
}
