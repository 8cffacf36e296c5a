"""The console in Chromium. ConsoleIT starts the server, gives its accounts a past, and runs this."""
