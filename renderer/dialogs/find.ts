/** Builds and searches the command palette's entries: actions, views, nodes, protocols, scenarios and settings. */
import { speeds } from '#cluster/events/frames.ts';
import { nodeFaults } from '#cluster/network/faults/registry.ts';
import { presets } from '#cluster/network/settings.ts';
import { gossipIn, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { kits, protocols } from '#protocols/kits.ts';
import { capital } from '#util/format.ts';
import type { useActions } from '../actions/actions.ts';
import { fireTimer, mendFault, setFault } from '../actions/fault-actions.ts';
import { choosePreset, cutPattern, patternsFor } from '../actions/link-actions.ts';
import { findableEntries } from '../actions/findable.ts';
import { activeFaults } from '#view/model/freeze.ts';
import { slotWord } from '#view/model/words.ts';
import { labelOfView } from '../panels/lower/views.ts';
import { settingNames } from '../panels/settings/setting-names.ts';
import { speedText } from '../panels/timeline/speed-text.ts';
import type { useFiles } from '../stores/files.ts';
import type { usePacketKinds } from '../stores/packet-kinds.ts';
import type { useRun } from '../stores/run.ts';
import type { useUi } from '../stores/ui.ts';
import type { PaletteEntry } from './palette-entry.ts';

interface PaletteSources {
  readonly actions: ReturnType<typeof useActions>;
  readonly run: ReturnType<typeof useRun>;
  readonly ui: ReturnType<typeof useUi>;
  /** The features' entries. */
  readonly added: readonly PaletteEntry[];
  readonly files: ReturnType<typeof useFiles>;
  readonly kinds: ReturnType<typeof usePacketKinds>;
  select(node: number): unknown;
}

export function paletteEntries({ actions, run, ui, added, files, kinds, select }: PaletteSources): PaletteEntry[] {
  const general = actions
    .offered()
    .filter(({ perNode, id }) => perNode !== true && id !== 'find')
    .map(({ id }): PaletteEntry => {
      const { action, title, blocked, perform } = actions.bind(id);
      return {
        id,
        title,
        kind: 'Action',
        about: `${action.keywords ?? ''} ${id} ${action.meaning}`.trim(),
        chord: action.chordsText === undefined ? action.chords?.[0] : undefined,
        blocked,
        perform,
      };
    });
  const nodes = run.actors.flatMap((node): PaletteEntry[] => [
    {
      id: `node ${node}`,
      title: `Show ${nameOf(node)}`,
      name: nameOf(node),
      kind: 'Node',
      perform: () => select(node),
    },
    ...actions.forNode(node).map(({ action, title, blocked, perform }) => ({
      id: `${action.id} ${node}`,
      about: action.meaning,
      title:
        action.nodeInTitle === 'named'
          ? title
          : action.nodeInTitle === 'object'
            ? `${title} ${nameOf(node)}`
            : `${nameOf(node)}: ${title}`,
      kind: 'Node',
      blocked,
      perform,
    })),
  ]);
  return [
    ...general,
    ...viewEntries(run, ui),
    ...nodes,
    ...protocols.map(({ name, title }): PaletteEntry => ({
      id: `protocol ${name}`,
      title: `New run of ${title}…`,
      kind: 'Protocol',
      about: `${name} seed`,
      perform: () => ui.open({ name: 'new-run', protocol: name }),
    })),
    ...kits.flatMap(({ machine: { name, title }, separateRoles }): PaletteEntry[] =>
      separateRoles === undefined
        ? []
        : [
            {
              id: `roles ${name}`,
              title: 'New run with separate roles…',
              kind: 'Protocol',
              about: `${title} ${separateRoles.labels.separate}`,
              perform: () => ui.open({ name: 'new-run', protocol: name, separatesRoles: true }),
            },
          ],
    ),
    ...settingEntries(run, ui),
    ...run.actors.flatMap((node) => nodeMenuEntries(run, node)),
    ...cutPatternEntries(run, []),
    ...speeds.map((speed): PaletteEntry => ({
      id: `speed ${speed}`,
      title: `${speedText(speed)} speed`,
      kind: 'Action',
      about: speedText(speed).replace('×', 'x'),
      blocked: run.speedLock,
      perform: () => run.setPlayback({ speed }),
    })),
    ...packetKindEntries(run, kinds),
    ...findableEntries().map((offer): PaletteEntry => ({ ...offer, id: offer.title, kind: 'Action' })),
    ...fileEntries(files),
    ...added,
  ];
}

function nodeMenuEntries(run: PaletteSources['run'], node: NodeId): PaletteEntry[] {
  const shown = run.world?.nodes.get(node);
  if (shown === undefined) return [];
  const item = (title: string, about: string, perform: () => unknown): PaletteEntry => ({
    id: `${title} ${node}`,
    title: `${nameOf(node)}: ${title}`,
    kind: 'Node',
    about,
    blocked: run.whyNot('node-faults') ?? run.locked,
    perform,
  });
  const faults = nodeFaults.filter(({ freeze }) => run.allows('fault') && (freeze === undefined || shown.up));
  return [
    ...faults.flatMap((fault) =>
      fault.offers.map(({ label, settings }) =>
        item(`${label}${fault.unsafe ? ' (unsafe)' : ''}`, `${fault.label} ${fault.meaning}`, () =>
          setFault(run, node, fault, settings),
        ),
      ),
    ),
    ...activeFaults(shown, run.world!.at).flatMap(({ fault }) =>
      fault.freeze === undefined && run.allows('fault')
        ? [item(`${fault.label}: back to normal`, 'mend', () => mendFault(run, node, fault))]
        : [],
    ),
    ...[...(shown.up && run.allows('fire') ? shown.timers.keys() : [])].map((timer) =>
      item(`Fire timer: ${run.protocol.describeTimer(timer)}`, '', () => fireTimer(run, node, timer)),
    ),
    ...cutPatternEntries(run, [node]),
  ];
}

function cutPatternEntries(run: PaletteSources['run'], around: readonly NodeId[]): PaletteEntry[] {
  if (!run.allows('cut')) return [];
  return patternsFor(around, run.nodes.length).map((pattern) => ({
    id: `pattern ${pattern.name} ${around.join()}`,
    title: `${around.map((node) => `${nameOf(node)}: `).join('')}Cut “${pattern.label}”`,
    kind: around.length === 0 ? 'Action' : 'Node',
    about: pattern.meaning,
    blocked: run.locked,
    perform: () => cutPattern(run, pattern, around),
  }));
}

function packetKindEntries({ protocol }: PaletteSources['run'], kinds: PaletteSources['kinds']): PaletteEntry[] {
  const gossip = gossipIn(protocol.messages);
  return protocol.messages.map((one, kind) => ({
    id: `kind ${one.name}`,
    title: `${kinds.hidden.has(kind) ? 'Show' : 'Hide'} packets: ${one.name}`,
    kind: 'Legend',
    ...(gossip.has(kind) && { name: 'gossip', about: 'gossip' }),
    perform: () => kinds.toggle(kind),
  }));
}

function viewEntries(run: PaletteSources['run'], ui: PaletteSources['ui']): PaletteEntry[] {
  const below = ui.views.map((tab): PaletteEntry => ({
    id: `view ${tab}`,
    title: labelOfView(tab, run.protocol),
    kind: 'View',
    ...(tab === 'rows' && { about: `rows ${run.face.words.chosen} ${slotWord(run.protocol, 2)}` }),
    ...(tab === 'results' && { about: 'how long requests took in each period: service, latency, outage, charts' }),
    ...(tab === 'log' && { about: 'Show everything' }),
    ...(tab === 'stderr' && { about: 'standard error output log' }),
    perform: () => ui.showBelow(tab),
  }));
  const beside = ui.panels.map((tab): PaletteEntry => ({
    id: `view ${tab}`,
    title: capital(tab),
    kind: 'View',
    ...(tab === 'node' && { about: 'log inspector memory disk' }),
    perform: () => ui.showBeside(tab),
  }));
  const legend: PaletteEntry = {
    id: 'view legend',
    title: 'Legend',
    kind: 'View',
    about: 'How to read the stage, key, lost packets',
    perform() {
      if (ui.isPresentation) ui.present(false);
      ui.lowerFull = false;
      ui.legendOpen = true;
    },
  };
  const messages = {
    ...legend,
    id: 'view messages',
    title: 'Messages',
    about: 'counts by kind, cost per decision, round trips',
  };
  const column: PaletteEntry = {
    id: 'view column',
    title: capital(slotWord(run.protocol)),
    kind: 'View',
    about: `detail of a column: ${run.face.words.chosen} ${run.face.table.title}`,
    perform() {
      if (ui.isPresentation) ui.present(false);
      ui.showBelow('rows');
      ui.columnOpen = true;
    },
  };
  const details = [...(!run.hidesVotes || ui.runFeatures.log ? [column] : []), legend, messages];
  return [{ id: 'view stage', title: 'Stage', kind: 'View', perform: ui.showFrame }, ...below, ...beside, ...details];
}

function fileEntries(files: PaletteSources['files']): PaletteEntry[] {
  return [
    {
      id: 'copy-command',
      title: 'Copy as command',
      kind: 'Action',
      about: 'terminal replay',
      perform: files.copyCommand,
    },
    ...files.recent
      .filter(({ branches }) => branches > 0)
      .map((one): PaletteEntry => ({
        id: `recent ${one.id}`,
        title: one.name,
        kind: 'Recent run',
        about: 'recent runs',
        perform: () => files.openRecent(one),
      })),
  ];
}

function settingEntries(run: PaletteSources['run'], ui: PaletteSources['ui']): PaletteEntry[] {
  const named = run.world === null ? [] : settingNames(run.protocol, run.world);
  return [
    ...named.map(({ name, within, about }): PaletteEntry => ({
      id: `setting ${within ?? ''} ${name}`,
      title: within === undefined ? name : `${within}: ${name}`,
      kind: 'Setting',
      about,
      perform() {
        ui.showSettings();
        ui.wantedSetting = { name, within };
      },
    })),
    ...(run.allows('network') ? presets : []).map((preset): PaletteEntry => ({
      id: `preset ${preset.name}`,
      title: `Network preset: ${preset.label}`,
      kind: 'Action',
      blocked: run.locked,
      perform: () => choosePreset(run, preset),
    })),
  ];
}

/**
 * Returns the entries that contain every query word. Title matches rank above keyword matches. Within each, phrase
 * matches come first, then prefix matches.
 */
export function searchPalette<Entry extends Pick<PaletteEntry, 'title' | 'kind' | 'name' | 'about'>>(
  all: readonly Entry[],
  typed: string,
): readonly Entry[] {
  const words = typed
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
  const has = (text: string): boolean => words.every((word) => text.toLowerCase().includes(word));
  const placeIn = (text: string): number =>
    (text.toLowerCase().includes(words.join(' ')) ? 0 : 2) + (text.toLowerCase().startsWith(words[0] ?? '') ? 0 : 1);
  const rankOf = ({ title, kind, name, about = '' }: Entry): number =>
    name === words.join(' ') ? -1 : has(`${title} ${kind}`) ? placeIn(title) : 4 + placeIn(about);
  return all
    .filter(({ title, kind, about = '' }) => has(`${title} ${kind} ${about}`))
    .sort((a, b) => rankOf(a) - rankOf(b));
}
