/** The page's security restrictions, tested from inside the running app against a local test server. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { SessionInfo } from '#cluster/events/frames.ts';
import { expect, test } from '../fixtures.ts';
import type { SynodApp } from '../app.ts';

test('the page gets nothing from the main process but its own files and valid requests', async ({ synod }) => {
  await test.step('the bridge is the only thing of ours in the page, and has two functions', async () => {
    const found = await synod.page.evaluate(() => ({
      bridge: Object.keys(window.synod).sort(),
      node: [
        'require',
        'process',
        'module',
        'exports',
        'Buffer',
        'global',
        '__dirname',
        'electron',
        'ipcRenderer',
      ].filter((name) => name in window),
      frozen: Reflect.set(window.synod, 'request', null),
    }));
    expect(found).toEqual({ bridge: ['on', 'request'], node: [], frozen: false });
  });

  await test.step('the window is sandboxed, isolated and without Node', async () => {
    const preferences = await synod.inMain(({ BrowserWindow }) => {
      const contents = BrowserWindow.getAllWindows()[0]!.webContents as unknown as {
        getLastWebPreferences(): Record<string, unknown>;
      };
      const preferences = contents.getLastWebPreferences();
      const { sandbox, contextIsolation, nodeIntegration, webSecurity, webviewTag } = preferences;
      const relaxed = ['allowRunningInsecureContent', 'experimentalFeatures', 'enableBlinkFeatures'];
      return {
        sandbox,
        contextIsolation,
        nodeIntegration,
        webSecurity,
        webviewTag,
        relaxed: relaxed.filter((name) => preferences[name]),
      };
    });
    expect(preferences).toEqual({
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      webSecurity: true,
      webviewTag: false,
      relaxed: [],
    });
  });

  await test.step('malformed and out-of-range requests are refused with a sentence, and change nothing', async () => {
    // Pauses the run, so that only the requests below could change its state.
    await synod.request('playback:set', { playing: false });
    await synod.request('session:command', { type: 'client', settings: { enabled: false } });
    const before = await stateOf(synod);
    const wrong: [string, unknown, RegExp][] = [
      ['session:command', { type: 'crash', node: 99 }, /^node: must be a whole number from 1 to 23, not 99$/],
      ['session:command', { type: 'crash', node: 6 }, /n6/],
      ['session:command', { type: 'crash', node: 1, force: true }, /no field "force"/],
      ['session:command', { type: 'launch' }, /^type: must be one of propose, .*, not "launch"$/],
      ['session:command', { type: 'partition', groups: [[1], [1, 2, 3, 4, 5]] }, /n1 is in two groups/],
      [
        'session:command',
        { type: 'network', settings: { loss: { probability: 2 } } },
        /loss\.probability: must be a share from 0 % to 100 %/,
      ],
      ['session:command', { type: 'died', node: 1, error: 'x' }, /report its own failure/],
      ['session:command', null, /must be an object/],
      ['session:command', 'crash n1', /must be an object/],
      ['session:new', { nodes: 1e9, seed: 1 }, /^nodes: must be a whole number from 1 to 15/],
      ['session:new', { nodes: 5, seed: -1 }, /^seed: must be a whole number from 0/],
      ['playback:set', { speed: 1e6 }, /^speed: must be a number from 0\.015625 to 64, or "max"/],
      ['node:inspect', { node: 1.5 }, /^node: must be a whole number/],
      ['frame:acknowledge', { run: 0 }, /^frame: is missing/],
      ['playback:step', [], /^argument: must be an object with fields, not a list/],
      ['fs:read', 'notes.txt', /no request "fs:read"/],
      ['__proto__', null, /no request/],
    ];
    for (const [channel, argument, sentence] of wrong) {
      const answer = await synod.ask(channel, argument);
      expect(answer, `${channel} ${JSON.stringify(argument)}`).toMatchObject({
        ok: false,
        error: expect.stringMatching(sentence),
      });
    }
    const unsendable = await synod.page.evaluate(() =>
      window.synod.request('node:inspect', { node: (() => 1) as never }).catch(String),
    );
    expect(unsendable).not.toMatchObject({ ok: true });
    expect(await stateOf(synod)).toEqual(before);
  });

  await test.step('a listener can be given for known messages only, and gets no event object', async () => {
    const refused = await synod.page.evaluate(() => {
      try {
        window.synod.on('shell' as 'menu', () => undefined);
        return 'taken';
      } catch (error) {
        return String(error);
      }
    });
    expect(refused).toContain('no messages "shell"');
    const heard = await synod.page.evaluateHandle(() => {
      const heard: unknown[][] = [];
      window.synod.on('menu', (...given: unknown[]) => heard.push(given));
      return heard;
    });
    await synod.inMain(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()[0]!.webContents.send('menu', 'reset-layout'),
    );
    await expect.poll(() => heard.jsonValue()).toEqual([['reset-layout']]);
  });

  await test.step('app:// serves the page, with its policy, and nothing else', async () => {
    const answers = await synod.inMain(async ({ session }) => {
      const fetched = async (path: string, method = 'GET') => {
        const { status, headers } = await session.defaultSession.fetch(`app://synod/${path}`, { method });
        return [path, method, status, headers.get('content-security-policy')] as const;
      };
      const paths = [
        '../main/main.cjs',
        '%2e%2e%2fmain%2fmain.cjs',
        '..%5cmain%5cmain.cjs',
        '../../package.json',
        'nothing.js',
        'assets',
        '',
      ];
      return Promise.all([fetched('index.html'), fetched('index.html', 'POST'), ...paths.map((path) => fetched(path))]);
    });
    const served = answers.filter(([, , status]) => status === 200).map(([path, method]) => [path, method]);
    expect(served).toEqual([
      ['index.html', 'GET'],
      ['', 'GET'],
    ]);
    for (const [path, method, , policy] of answers) {
      expect(policy, `${method} ${path}`).toContain("default-src 'none'; script-src 'self';");
    }
  });

  await test.step('the page cannot download anything', async () => {
    // The listener must be in place before the click.
    await synod.inMain(({ session }) => {
      session.defaultSession.once('will-download', (event) =>
        Reflect.set(globalThis, 'download', event.defaultPrevented ? 'refused' : 'begun'),
      );
    });
    await synod.page.evaluate(() => {
      const link = document.createElement('a');
      link.href = URL.createObjectURL(new Blob(['text']));
      link.download = 'text.txt';
      link.click();
    });
    await expect.poll(() => synod.inMain(() => Reflect.get(globalThis, 'download'))).toBe('refused');
  });

  await test.step('permissions are denied', async () => {
    synod.expectErrors(/permission/i);
    const answers = await synod.page.evaluate(async () => ({
      notifications: await Notification.requestPermission(),
      geolocation: (await navigator.permissions.query({ name: 'geolocation' })).state,
      position: await new Promise((done) =>
        navigator.geolocation.getCurrentPosition(
          () => done('given'),
          (error) => done(error.code === error.PERMISSION_DENIED ? 'denied' : error.message),
        ),
      ),
      camera: await navigator.mediaDevices.getUserMedia({ video: true }).then(
        () => 'given',
        (error: Error) => error.name,
      ),
    }));
    expect(answers).toMatchObject({ notifications: 'denied', geolocation: 'denied', position: 'denied' });
    expect(['NotAllowedError', 'NotFoundError']).toContain(answers.camera);
  });
});

test('the page cannot leave its window', async ({ synod, folder }) => {
  synod.expectErrors(/./);
  const file = join(folder, 'other.html');
  writeFileSync(file, 'Another page');

  await test.step('the page reaches no other machine, not by WebRTC either', async () => {
    const other = await startRecordingServer();
    const tried = await synod.page.evaluate(
      async ([address, udpAddress]) => {
        const failed = (attempt: Promise<unknown>) =>
          attempt.then(
            () => 'done',
            () => 'failed',
          );
        const hint = document.createElement('link');
        Object.assign(hint, { rel: 'preconnect', href: `http://${address}/` });
        document.head.append(hint);
        const socket = new Promise((done, fail) => {
          const socket = new WebSocket(`ws://${address}/`);
          socket.addEventListener('open', done);
          socket.addEventListener('error', fail);
        });
        // Tries STUN over UDP and TURN over UDP and TCP, and waits until gathering ends.
        const peer = new RTCPeerConnection({
          iceServers: [
            { urls: `stun:${udpAddress}` },
            {
              urls: [`turn:${udpAddress}?transport=udp`, `turn:${address}?transport=tcp`],
              username: 'n1',
              credential: 'n1',
            },
          ],
        });
        peer.createDataChannel('any');
        const candidates: string[] = [];
        const gathered = new Promise<void>((done) => {
          peer.addEventListener('icecandidate', ({ candidate }) => {
            if (candidate === null) done();
            else if (candidate.candidate !== '') candidates.push(candidate.candidate);
          });
        });
        await peer.setLocalDescription(await peer.createOffer());
        await gathered;
        peer.close();
        return {
          fetch: await failed(fetch(`http://${address}/`)),
          socket: await failed(socket),
          beacon: navigator.sendBeacon(`http://${address}/`, 'x'),
          candidates,
        };
      },
      [other.address, other.udpAddress],
    );
    expect(tried).toMatchObject({ fetch: 'failed', socket: 'failed', candidates: [] });
    expect(other.calls).toEqual([]);
    other.close();
  });

  await test.step('the content security policy holds', async () => {
    const other = await startRecordingServer();
    const tried = await synod.page.evaluate(async (address) => {
      const script = document.createElement('script');
      script.textContent = 'window.inlineRan = true';
      document.body.append(script);
      // Defers the eval, because code that the debugger runs directly is exempt from the policy.
      const evaluated = await new Promise<string>((done) =>
        setTimeout(() => {
          try {
            done(String(new Function('return 1')()));
          } catch (error) {
            done((error as Error).name);
          }
        }),
      );
      const image = new Image();
      const loaded = new Promise((done) => {
        image.onload = () => done('loaded');
        image.onerror = () => done('blocked');
      });
      image.src = `http://${address}/x.png`;
      const remote = await fetch(`http://${address}/`).then(
        () => 'loaded',
        () => 'blocked',
      );
      return { inline: 'inlineRan' in window, evaluated, image: await loaded, remote };
    }, other.address);
    other.close();
    expect(tried).toEqual({ inline: false, evaluated: 'EvalError', image: 'blocked', remote: 'blocked' });
  });

  await test.step('the page cannot go elsewhere or open windows', async () => {
    const { page } = synod;
    const other = await startRecordingServer();
    const address = page.url();
    expect(address).toBe('app://synod/index.html');
    for (const target of [
      `http://${other.address}/`,
      pathToFileURL(file).href,
      'data:text/html,hello',
      'app://other/index.html',
    ]) {
      await page.evaluate((to) => {
        const link = document.createElement('a');
        link.href = to;
        document.body.append(link);
        link.click();
        link.target = '_blank';
        link.click();
        link.remove();
      }, target);
      expect(await page.evaluate((to) => window.open(to), target)).toBeNull();
    }
    const frames = await page.evaluate((to) => {
      const frame = document.createElement('iframe');
      frame.src = to;
      document.body.append(frame, document.createElement('webview'));
      return document.body.querySelector<HTMLIFrameElement>('iframe')!.contentDocument === null ? 'closed' : 'empty';
    }, `http://${other.address}/`);
    expect(['closed', 'empty']).toContain(frames);
    expect(page.url()).toBe(address);
    expect(synod.electron.windows()).toHaveLength(1);
    expect(other.calls).toEqual([]);
    other.close();
  });
});

/** Starts a local TCP and UDP server that records every contact. */
async function startRecordingServer() {
  const calls: string[] = [];
  const tcp = createServer((socket) => {
    calls.push('TCP');
    socket.on('error', () => {});
    socket.end('HTTP/1.1 200 OK\r\nAccess-Control-Allow-Origin: *\r\nContent-Length: 2\r\n\r\nhi');
  }).listen(0, '127.0.0.1');
  await once(tcp, 'listening');
  const { port } = tcp.address() as AddressInfo;
  const udp = createSocket('udp4', () => calls.push('UDP')).bind(0, '127.0.0.1');
  await once(udp, 'listening');
  const close = (): void => {
    tcp.close();
    udp.close();
  };
  return { calls, address: `127.0.0.1:${port}`, udpAddress: `127.0.0.1:${udp.address().port}`, close };
}

/** Returns the state that a request could have changed. */
async function stateOf(synod: SynodApp): Promise<unknown> {
  const { run, header, playback }: SessionInfo = await synod.request('session:attach', undefined);
  const nodes = await Promise.all(header.nodes.map((node) => synod.request('node:inspect', { node })));
  return { run, header, playback, nodes };
}
