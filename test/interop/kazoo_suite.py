"""Runs classes of kazoo's own test suite on servers that already run: kazoo_suite.py HOSTS CLASS..."""
import sys
import types

import pytest

# The harness imports these for the certificates of servers that it starts, and it starts none here.
for name in ('jks', 'OpenSSL'):
    sys.modules[name] = types.ModuleType(name)

from kazoo.testing import harness  # noqa: E402


class Server(object):
    running = True

    def __init__(self, address):
        self.address = address


class Cluster(list):
    def terminate(self):
        """The caller stops the servers."""


hosts, classes = sys.argv[1], sys.argv[2:]
servers = Cluster(Server(address) for address in hosts.split(','))
harness.get_global_cluster = lambda: servers

import kazoo.tests.test_client as tests  # noqa: E402

sys.exit(pytest.main(['-q', '-p', 'no:cacheprovider'] + ['%s::%s' % (tests.__file__, name) for name in classes]))
