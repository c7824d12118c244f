import { initialSession } from './run/initial-session.ts';
import './lib/no-eval.ts';
import { createPinia } from 'pinia';
import { createApp } from 'vue';
import App from './App.vue';
import { features } from './features.ts';
import { installFeatures } from './lib/installed-features.ts';
import { useBranches } from './stores/time/branches.ts';
import { useFiles } from './stores/files.ts';
import { useTimeline } from './stores/time/timeline.ts';
import { useRun } from './stores/run.ts';
import './design/index.css';

installFeatures(features);
const pinia = createPinia();
const begun = initialSession.then((answer) => {
  // While a file is still opening, the session arrives later as a message.
  if (answer.ok && answer.value !== null) run.begin(answer.value);
});
// Attaching starts the run. Wait until the window is built, so that the run does not compete with it.
const app = createApp(App, { begun, onBuilt: () => void run.attach() }).use(pinia);
const run = useRun(pinia);
// Create these stores now, so their listeners exist before the main process sends anything.
useTimeline(pinia);
useBranches(pinia);
useFiles(pinia);
// Mount while the main process is loading, so only the nodes are left to draw when it replies.
app.mount('#app');
