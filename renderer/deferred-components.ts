/** The components around the stage, bundled to load after the stage's first paint. */
export { default as ExplainTip } from './components/ExplainTip.vue';
export { default as ToastList } from './components/ToastList.vue';
export { default as OpenDialog } from './dialogs/OpenDialog.vue';
export { default as TopBar } from './panels/bar/TopBar.vue';
export { default as LowerPanel } from './panels/lower/LowerPanel.vue';
export { default as SidePanel } from './panels/side/SidePanel.vue';
export { default as TimelineStrip } from './panels/timeline/TimelineStrip.vue';
export { default as StageNote } from './stage/StageNote.vue';
export { default as LowerTabs } from './panels/lower/LowerTabs.vue';
export { default as TaskPanel } from './panels/side/TaskPanel.vue';
