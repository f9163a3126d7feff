"""cpython.py MODULE: runs a module of CPython's own test suite, and writes a line to results.txt when a test begins or ends."""

import os
import re
import sys
import unittest
from collections.abc import Iterator

import test.support

RESULTS = os.path.abspath("results.txt")

# The first opens 65,000 sockets, which the hard limits of many hosts do not allow. The others use socket families that only some hosts
# have, and that a network namespace may not confine. On a virtual machine, one test of VSOCK waits forever.
LEFT_OUT = re.compile(r"test_above_fd_setsize|VSOCK|CAN|ISOTP|J1939|RDS|TIPC|QIPCRTR|Bluetooth|KernelCryptoAPI")


class Lines(unittest.TestResult):
    def say(self, case: unittest.TestCase, outcome: str) -> None:
        name = case.id().removeprefix("test.").split()[0]
        with open(RESULTS, "a", encoding="ascii", errors="replace") as results:
            print(name, outcome, file=results)

    def startTest(self, test: unittest.TestCase) -> None:
        self.say(test, "did not end")

    def addSuccess(self, test: unittest.TestCase) -> None:
        self.say(test, "ok")

    def addSkip(self, test: unittest.TestCase, reason: str) -> None:
        self.say(test, f"skipped: {reason}")

    def addError(self, test: unittest.TestCase, err: tuple) -> None:
        self.say(test, repr(err[1])[:200])

    addFailure = addError

    def addSubTest(self, test: unittest.TestCase, subtest: unittest.TestCase, err: tuple | None) -> None:
        if err:
            self.addError(test, err)


def tests_of(suite: unittest.TestSuite) -> Iterator[unittest.TestCase]:
    for each in suite:
        yield from tests_of(each) if isinstance(each, unittest.TestSuite) else [each]


test.support.use_resources = []  # No network, and no huge files.
module = unittest.defaultTestLoader.loadTestsFromName("test." + sys.argv[1])
unittest.TestSuite(case for case in tests_of(module) if not LEFT_OUT.search(case.id())).run(Lines())
