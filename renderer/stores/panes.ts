/** Which panes of the window are open, what they show, and how large they are. Part of the `ui` store. */
import { computed, ref, shallowRef, watch, type Ref } from 'vue';
import { useComparisonHost } from '../run/comparison-host.ts';
import { mediaQuery, persistedRef, readPreference } from './persisted-ref.ts';

/** `story` means that no panel is open above the story. */
const sideTabs = ['story', 'node', 'checks', 'branches'] as const;
export type SideTab = (typeof sideTabs)[number];
const lowerTabs = ['rows', 'results', 'diagram', 'log', 'database', 'history', 'stderr'] as const;
export type LowerTab = (typeof lowerTabs)[number];
const clientTabs: readonly LowerTab[] = ['database', 'history'];

const isBoolean = (given: unknown): boolean => typeof given === 'boolean';
const isOneOf = (all: readonly unknown[]) => (given: unknown) => all.includes(given);
/** A pane's size in px, or 0 until the user resizes it. */
const paneSize = (pane: string) =>
  persistedRef<number>(`size.${pane}`, 0, (given) => typeof given === 'number' && given > 0 && given < 2000);

/** Up to version 1.2, Results was called Service. */
function savedLowerTab(key: string, first: LowerTab): LowerTab {
  const saved = readPreference<LowerTab | 'service'>(key, first, isOneOf([...lowerTabs, 'service']));
  return saved === 'service' ? 'results' : saved;
}

/** Reads the preferences of versions in which the logs and the lower panel opened separately. */
function legacyLowerPane(): { view: LowerTab; isOpen: boolean } {
  return readPreference('log-open', false, isBoolean)
    ? { view: savedLowerTab('lower-tab', 'log'), isOpen: true }
    : { view: 'rows', isOpen: readPreference('logs-shown', true, isBoolean) };
}

export function usePanes(isPresentation: Readonly<Ref<boolean>>, endPresentation: () => void) {
  const host = useComparisonHost();
  /** Too narrow for the settings and the right column together. */
  const narrow = mediaQuery('(max-width: 1199px)');
  /** Too narrow for the right column, unless the user or the run needs it. */
  const slim = mediaQuery('(max-width: 1099px)');
  /** Too small for columns: the stage is pinned, and all else shares one sheet. */
  const compact = mediaQuery('(max-width: 899px), (max-height: 479px)');
  const leftWidth = paneSize('left');
  const rightWidth = paneSize('right');
  const lowerHeight = paneSize('log');
  const legendOpen = ref(false);
  /** Whether the table shows the detail of its selected column, or else of its latest. */
  const columnOpen = ref(false);
  /** Whether the stage shows the spare server and the bin. */
  const membersShown = ref(false);
  /** The run's capabilities, which decide the available panels. Set by the run store. */
  const runFeatures = shallowRef({ clients: true, program: false, log: false, forks: true });

  const legacy = legacyLowerPane();
  const savedView = persistedRef<LowerTab>('lower-view', savedLowerTab('lower-view', legacy.view), isOneOf(lowerTabs));
  const lowerOpen = persistedRef<boolean>('lower-open', legacy.isOpen, isBoolean);
  const lowerFull = ref(false);
  const views = computed(() => {
    const { program, clients } = runFeatures.value;
    return lowerTabs.filter((view) =>
      view === 'stderr' ? program : clients || host !== null || !clientTabs.includes(view),
    );
  });
  const lowerTab = computed(() =>
    views.value.includes(savedView.value) && !isPresentation.value ? savedView.value : 'rows',
  );

  const wideSettings = persistedRef<boolean>('settings-open', false, isBoolean);
  const narrowSettings = ref(false);
  const settingsOpen = computed({
    get: () => (narrow.value ? narrowSettings : wideSettings).value,
    set: (open) => ((narrow.value ? narrowSettings : wideSettings).value = open),
  });
  watch(narrow, () => (narrowSettings.value = false));

  const sideTab = persistedRef<SideTab>('tab', 'story', isOneOf(sideTabs));
  // The selection is not saved, so the panel would be empty.
  if (sideTab.value === 'node') sideTab.value = 'story';
  const side = persistedRef<'auto' | 'shown' | 'hidden'>('side', 'auto', isOneOf(['auto', 'shown', 'hidden']));
  /** Whether the user opened a panel, which shows a hidden column until the panel closes. */
  const isPanelWanted = ref(false);
  /** Whether the run has a description, which even a slim window shows. */
  const hasDescription = ref(false);
  const panels = computed(() => sideTabs.filter((panel) => panel !== 'branches' || runFeatures.value.forks));
  const isSideOpen = (): boolean =>
    !narrowSettings.value &&
    (isPanelWanted.value || (side.value === 'auto' ? !slim.value || hasDescription.value : side.value === 'shown'));
  const sideOpen = computed({
    get: isSideOpen,
    set(shown: boolean) {
      (shown ? narrowSettings : isPanelWanted).value = false;
      if (shown !== isSideOpen()) side.value = shown ? 'shown' : 'hidden';
    },
  });
  const tab = computed({
    get: (): SideTab => (panels.value.includes(sideTab.value) ? sideTab.value : 'story'),
    set(next: SideTab) {
      if (host !== null) return host.showTab(next);
      sideTab.value = next;
      isPanelWanted.value = next !== 'story' && !isPresentation.value;
      if (isPanelWanted.value) narrowSettings.value = false;
    },
  });
  /** Whether the story is unfolded below a lesson or a finding. */
  const storyWanted = ref(false);

  function showBelow(next = lowerTab.value): void {
    if (next !== 'rows') endPresentation();
    savedView.value = next;
    lowerOpen.value = true;
  }

  function showBeside(next = tab.value): void {
    endPresentation();
    tab.value = next;
    sideOpen.value = true;
    storyWanted.value = next === 'story';
  }

  function showSettings(): void {
    // The window's width changes just after a presentation ends, so open the settings for either width.
    if (isPresentation.value) wideSettings.value = true;
    endPresentation();
    settingsOpen.value = true;
  }

  /** Shows the stage, the rows and the story, at their current sizes. */
  function showFrame(): void {
    showBelow('rows');
    sideTab.value = 'story';
    side.value = 'auto';
    lowerFull.value = narrowSettings.value = isPanelWanted.value = false;
  }

  function resetLayout(): void {
    showFrame();
    leftWidth.value = rightWidth.value = lowerHeight.value = 0;
    settingsOpen.value = legendOpen.value = columnOpen.value = membersShown.value = false;
  }

  return {
    narrow,
    slim,
    compact,
    columnOpen,
    leftWidth,
    rightWidth,
    lowerHeight,
    legendOpen,
    membersShown,
    runFeatures,
    hasDescription,
    views,
    lowerTab,
    lowerOpen,
    lowerFull,
    settingsOpen,
    panels,
    sideOpen,
    tab,
    storyWanted,
    showBelow,
    showBeside,
    showSettings,
    showFrame,
    resetLayout,
  };
}
