// Compiles the window's components, alike for the app, the live page, the dev server and the tests.
import vue from '@vitejs/plugin-vue';

export function vuePlugin() {
  return vue({ template: { compilerOptions: { runtimeModuleName: '#renderer/lib/template-runtime.ts' } } });
}
