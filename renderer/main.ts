import { firstRun } from './first-question.ts';
import './no-eval.ts';
import { createPinia } from 'pinia';
import { createApp } from 'vue';
import App from './App.vue';
import { useBranches } from './stores/branches.ts';
import { useFiles } from './stores/files.ts';
import { useHistory } from './stores/history.ts';
import { useRun } from './stores/run.ts';
import './design/index.css';

const pinia = createPinia();
const begun = firstRun.then((answer) => {
  // A file that is still being opened comes later.
  if (answer.ok && answer.value !== null) run.begin(answer.value);
});
// The threads of the cluster start when they are watched, and not beside those that build the window.
const app = createApp(App, { begun, onBuilt: () => void run.attach() }).use(pinia);
const run = useRun(pinia);
// All who listen to main are there before it is asked to speak.
useHistory(pinia);
useBranches(pinia);
useFiles(pinia);
// While main loads the program: only the nodes are left to do when it answers.
app.mount('#app');
