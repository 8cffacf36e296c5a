"""Trials of a provider's move: the old servers, Culver, the switch of the ports, and the programs that go on."""
