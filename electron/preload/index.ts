/** Exposes `window.synod` to the page: the contract's channels and nothing else of Electron or Node. */
import { contextBridge, ipcRenderer, webUtils, type IpcRendererEvent } from 'electron';
import type { IpcResult } from '#session/contract/contract.ts';
import type { MainChannel, SynodBridge, WindowChannel } from '#entry/window/contract.ts';

// Listed here so that no schema loads before the page. The types keep the lists in step with the contract.
const requests: { readonly [C in Exclude<WindowChannel, 'run:drop'>]: true } = {
  'app:info': true,
  'window:present': true,
  'window:zoom': true,
  'window:dialog': true,
  'window:draft': true,
  'window:past': true,
  'window:comparison': true,
  'session:info': true,
  'session:attach': true,
  'session:new': true,
  'session:command': true,
  'session:commands': true,
  'playback:set': true,
  'playback:step': true,
  'playback:advance': true,
  'challenge:status': true,
  'challenge:save': true,
  'node:inspect': true,
  'timeline:seek': true,
  'timeline:events': true,
  'timeline:overview': true,
  'timeline:periods': true,
  'timeline:service': true,
  'timeline:inspect': true,
  'history:linearize': true,
  'history:export': true,
  'history-file:get': true,
  'history-file:check': true,
  'history-file:close': true,
  'steps:text': true,
  'steps:draft': true,
  'steps:play': true,
  'branch:fork': true,
  'branch:switch': true,
  'branch:rename': true,
  'branch:delete': true,
  'branch:compare': true,
  'session:undo': true,
  'session:redo': true,
  'stage:places': true,
  'run:open': true,
  'run:save': true,
  'run:save-scenario': true,
  'report:save': true,
  'library:list': true,
  'scenario:open': true,
  'library:open': true,
  'progress:load': true,
  'progress:save': true,
  'learn:list': true,
  'learn:open': true,
  'lesson:act': true,
  'practice:list': true,
  'practice:open': true,
  'practice:save': true,
  'practice:diagnose': true,
  'program:list': true,
  'program:choose': true,
  'program:choose-lab': true,
  'program:forget': true,
  'program:start': true,
  'program:stop': true,
  'program:again': true,
  'recent:list': true,
  'recent:open': true,
  'recent:discard': true,
  'task:cancel': true,
  'lab:fuzz': true,
  'lab:test': true,
  'lab:fuzz-program': true,
  'lab:explore': true,
  'lab:cancel': true,
  'lab:state': true,
  'lab:open': true,
  'lab:save': true,
  'lab:save-scenario': true,
  'notes:set': true,
  'run:export': true,
  'run:export-page': true,
  'run:original': true,
  'run:command': true,
  'picture:save': true,
  copy: true,
  'future:ask': true,
  'future:decision': true,
  'future:disaster': true,
  'future:adversary': true,
  'future:cancel': true,
  'future:open': true,
  'frame:acknowledge': true,
  'sweep:setup': true,
  'sweep:start': true,
  'sweep:state': true,
  'sweep:show': true,
  'sweep:cancel': true,
  'sweep:resume': true,
  'sweep:open': true,
  'sweep:save': true,
  'atlas:start': true,
  'atlas:state': true,
  'atlas:cancel': true,
  'atlas:open': true,
  'compare:new': true,
  'compare:stories': true,
  'compare:story': true,
  'compare:state': true,
  'compare:command': true,
  'compare:playback': true,
  'compare:step': true,
  'compare:advance': true,
  'compare:seek': true,
  'compare:undo': true,
  'compare:acknowledge': true,
  'compare:alone': true,
  'compare:repeat': true,
  'compare:from-run': true,
  'compare:explain': true,
  'compare:worlds': true,
  'compare:periods': true,
  'compare:series': true,
  'compare:time': true,
  'compare:notes': true,
  'compare:save': true,
  'compare:save-scenario': true,
  'compare:export': true,
  'compare:close': true,
};

const messages: { readonly [C in MainChannel]: true } = {
  frame: true,
  session: true,
  menu: true,
  timeline: true,
  branches: true,
  undoLabels: true,
  notes: true,
  edited: true,
  task: true,
  lab: true,
  recent: true,
  problem: true,
  'history-file': true,
  comparison: true,
  'compared-frames': true,
  compared: true,
};

const bridge: SynodBridge = {
  async request(channel, argument) {
    if (!Object.hasOwn(requests, channel)) return refusal(`there is no request ${JSON.stringify(channel)}`);
    try {
      return await ipcRenderer.invoke(channel, argument);
    } catch (error) {
      // The argument could not be cloned; it may contain a function.
      return refusal(error instanceof Error ? error.message : String(error));
    }
  },
  on(channel, listener) {
    if (!Object.hasOwn(messages, channel)) throw new Error(`there are no messages ${JSON.stringify(channel)}`);
    // Do not pass the event on: it would expose an Electron object to the page.
    const forward = (_event: IpcRendererEvent, message: Parameters<typeof listener>[0]): void => listener(message);
    ipcRenderer.on(channel, forward);
    return () => void ipcRenderer.off(channel, forward);
  },
};

contextBridge.exposeInMainWorld('synod', bridge);

// The first access to localStorage waits for the main process, which is busy by the time that the page's scripts run.
try {
  localStorage.key(0);
} catch {
  // The page works without storage.
}

// Drops are handled here, so that the page cannot name files to open.
window.addEventListener(
  'dragover',
  (event) => handleDrop(event, () => (event.dataTransfer!.dropEffect = 'copy')),
  true,
);
window.addEventListener(
  'drop',
  (event) => handleDrop(event, (files) => void ipcRenderer.invoke('run:drop', { files: files() })),
  true,
);

/** @param take receives a getter for the paths or URLs, which are readable only on drop */
function handleDrop(event: DragEvent, take: (files: () => string[]) => void): void {
  const { dataTransfer: dragged } = event;
  if (!event.isTrusted || dragged === null) return;
  const hasFiles = dragged.types.includes('Files');
  // Some programs drag a file's URL instead of the file.
  if (!hasFiles && !dragged.types.includes('text/uri-list')) return;
  event.preventDefault();
  take(() => {
    if (hasFiles) return [...dragged.files].map((file) => webUtils.getPathForFile(file));
    return dragged
      .getData('text/uri-list')
      .split(/\r?\n/)
      .filter((line) => line !== '' && !line.startsWith('#'));
  });
}

function refusal(error: string): IpcResult<never> {
  return { ok: false, error };
}
