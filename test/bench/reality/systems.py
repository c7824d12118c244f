"""How to start etcd and ZooKeeper, recognize a new leader, and use it. `operate` yields after each success."""
import http.client
import struct

from network import address


class Etcd:
    port = 2379
    leader_line = b'became leader at term'

    def command(self, host, servers, folder, timers):
        peers = ','.join(f'n{n}=http://{address(n)}:2380' for n in servers)
        url = f'http://{address(host)}'
        return ['etcd', f'--name=n{host}', f'--data-dir={folder}', f'--initial-cluster={peers}',
                f'--listen-peer-urls={url}:2380', f'--initial-advertise-peer-urls={url}:2380',
                f'--listen-client-urls={url}:{self.port}', f'--advertise-client-urls={url}:{self.port}',
                *(f'--{flag}={value}' for flag, value in timers.items())]

    def operate(self, link, is_read):
        while True:
            verb, body = (b'range', b'{"key":"eA=="}') if is_read() else (b'put', b'{"key":"eA==","value":"MQ=="}')
            link.sendall(b'POST /v3/kv/%s HTTP/1.1\r\nHost: lab\r\nContent-Length: %d\r\n\r\n%s' % (verb, len(body), body))
            reply = http.client.HTTPResponse(link)
            reply.begin()
            if b'revision' not in reply.read():
                return
            yield


class ZooKeeper:
    port = 2181
    leader_line = b'leading - broadcast'

    def command(self, host, servers, folder, timers):
        settings = {'tickTime': 2000, 'syncLimit': 5, 'initLimit': 10, **timers,
                    'dataDir': folder, 'clientPort': self.port, 'admin.enableServer': 'false', 'maxClientCnxns': 0,
                    **{f'server.{n}': f'{address(n)}:2888:3888' for n in servers}}
        (folder / 'zoo.cfg').write_text(''.join(f'{name}={value}\n' for name, value in settings.items()))
        (folder / 'myid').write_text(str(host))
        # The namespaces have no DNS.
        (folder / 'hosts').write_text(''.join(f'{address(n)} n{n}\n' for n in range(1, 32)))
        return ['java', '-Xmx256m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData',
                f'-Djdk.net.hosts.file={folder}/hosts',
                '-cp', '/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar',
                'org.apache.zookeeper.server.quorum.QuorumPeerMain', f'{folder}/zoo.cfg']

    def operate(self, link, is_read):
        new_session = struct.pack('>iqiqi16s', 0, 0, 30000, 0, 16, b'')
        set_data = struct.pack('>iii1si1si', 1, 5, 1, b'/', 1, b'1', -1)
        get_data = struct.pack('>iii1sb', 1, 4, 1, b'/', 0)
        with link.makefile('rb') as replies:
            def call(body):
                link.sendall(struct.pack('>i', len(body)) + body)
                return replies.read(*struct.unpack('>i', replies.read(4)))

            call(new_session)
            # A reply's error code follows its xid and zxid.
            while call(get_data if is_read() else set_data)[12:16] == bytes(4):
                yield


SYSTEMS = {'etcd': Etcd(), 'zookeeper': ZooKeeper()}
