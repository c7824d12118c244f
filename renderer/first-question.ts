/**
 * Asks main for the run before any other script of the page is evaluated: main loads the program meanwhile. To be
 * imported before everything else.
 */

// The first look into the storage waits for main, which is about to be busy.
localStorage.key(0);

export const firstRun = window.synod.request('session:info', undefined);
