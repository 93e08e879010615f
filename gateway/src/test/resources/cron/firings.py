"""Prints firings.txt for CronScheduleTest. The changes of clocks are past ones, which no new law can move."""
from datetime import datetime
from importlib.metadata import version
from itertools import islice
from zoneinfo import ZoneInfo

from cronsim import CronSim

BEFORE_CLOCK_CHANGES = {
    "Europe/Berlin": ["2024-03-31T01:10", "2024-10-27T01:50"],
    "America/New_York": ["2024-03-10T01:10", "2024-11-03T00:50"],
    "Australia/Lord_Howe": ["2024-10-06T01:10", "2024-04-07T01:10"],  # by half an hour
    "America/Santiago": ["2024-09-07T23:10", "2024-04-06T22:50"],  # at midnight
    "America/Havana": ["2024-03-09T23:10", "2024-11-02T23:50"],  # midnight twice
    "Pacific/Apia": ["2011-12-29T23:10"],  # a whole day is skipped
}
TIMES = ["0 0 * * *", "30 23 * * *", "45 1 * * *", "0 2 * * 0", "15,45 0-3 * * *", "0 15 2 * * *", "*/30 * * * *",
         "40 * * * *"]
DAYS = ["0 0 31 * *", "0 0 30 * *", "59 23 28-31 * *", "0 0 29 2 *", "0 0 29 * *", "59 59 23 31 12 *", "0 0 1 */3 *",
        "0 0 13 * 5", "0 0 1,15 * MON", "0 0 29 2 1", "0 0 31 * 0", "0 0 1-31 * 1", "0 0 */10 * *", "0 0 * * 5-7",
        "0 0 * * */2", "0 0 * * 0-2", "0 0 * FEB,DEC SAT", "0 0 * * 1-7/2"]


def row(expression, zone, local):
    start = datetime.fromisoformat(local).replace(tzinfo=ZoneInfo(zone))
    fields = expression.split()
    second = int(fields.pop(0)) if len(fields) == 6 else 0  # cronsim 2.6 has no seconds
    times = islice(CronSim(" ".join(fields), start), 5)
    firings = " ".join(time.replace(second=second).isoformat() for time in times)
    print(expression, zone, start.isoformat(), firings, sep=" | ")


print(f"# Computed by cronsim {version('cronsim')} (PyPI, conda-forge), which follows Debian's cron.")
print("# To regenerate, install it and run: python3 firings.py > firings.txt")
print("# Left out, and in CronScheduleTest instead: cronsim misses an hourly time after a change by half an hour,")
print("# and needs both day fields to match if one is like */2.")
print("# expression | time zone | start | the next firings")
for zone, starts in BEFORE_CLOCK_CHANGES.items():
    for local in starts:
        for expression in TIMES:
            if (expression, zone) != ("40 * * * *", "Australia/Lord_Howe"):
                row(expression, zone, local)
for local in ["2023-01-30T12:00", "2024-02-27T12:00", "2100-02-27T12:00"]:
    for expression in DAYS:
        row(expression, "UTC", local)
for expression in ["*/30 2 31 3 *", "*/20 2 29 2 *"]:
    row(expression, "Europe/Berlin", "2017-01-01T00:00")
