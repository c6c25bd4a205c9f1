#!/usr/bin/env python3
"""Scores a diagnosis on a folder of labelled faults. The last line has the figures.

  bench/run score "./meshspan findings --json" DIR [-q]

Runs COMMAND [BASELINE] FILE once for each file of labels.jsonl, and reads a JSON list of findings
with `subjects`, `since`, `foundAt`, `cause` and `confidence`. The command sees neither the labels nor the fault's time.

detected  some finding is raised between the fault's start and 30 s after its end
top1      the first of these names the target as its first subject; causes come before consequences
top3      the target is among the first three different subjects
first     the earliest of these findings names the target: the alarm that wakes somebody
wrong     findings without a cause, raised during a fault, about something else
false     findings without a cause, raised while no fault is labelled; the minutes include learning
delay     from the fault's start until the target is named; onset is `since` minus the fault's start

A line for each confidence says how many of its findings without a cause were right, rather than wrong or false.
"""
import collections, datetime, json, os, shlex, statistics, subprocess, sys, time


def seconds(text):
    return datetime.datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp()


def run(command, files):
    began = time.time()
    child = subprocess.Popen(shlex.split(command) + files, stdout=subprocess.PIPE)
    text = child.stdout.read()
    _, status, usage = os.wait4(child.pid, 0)
    if status:
        sys.exit(f"{command} failed on {files[-1]}")
    return json.loads(text), time.time() - began, usage.ru_maxrss / 1024


def names(subject, label):
    """A subject is a service, a pod, or "service pod". With `pods`, only one of those pods is right."""
    words = subject.split()
    return any(pod in words for pod in label["pods"]) if "pods" in label else \
        words[0] == label["service"] or label["pod"] in words


def score(folder, diagnose, say=print):
    with open(os.path.join(folder, "labels.jsonl")) as lines:
        labels = [json.loads(line) for line in lines]
    results, groups = {}, collections.defaultdict(collections.Counter)
    delays, onsets, false, healthy, wrong = [], [], 0, 0, 0
    verdicts = collections.defaultdict(list)
    for label in labels:
        if label["file"] not in results:
            results[label["file"]] = diagnose([os.path.join(folder, label[k]) for k in ("baseline", "file") if k in label])
        findings = results[label["file"]][0]
        begin, end = seconds(label["begin"]), seconds(label["end"])
        start = seconds(label["start"]) if "start" in label else end
        healthy += max(0, start - begin)
        for f in findings:
            if begin <= seconds(f["foundAt"]) < start and f.get("cause") is None:
                false += 1
                verdicts[f.get("confidence", "unrated")].append(False)
                say(f"  false: {label['file']} {f['foundAt'][11:19]} {f['sentence']}")
        if label["kind"] == "none":
            continue
        during = sorted((f for f in findings if start <= seconds(f["foundAt"]) <= end + 30),
                        key=lambda f: seconds(f["foundAt"]))
        ranked = sorted(during, key=lambda f: f.get("cause") is not None)
        subjects = list(dict.fromkeys(f["subjects"][0] for f in ranked))
        right = [f for f in during if names(f["subjects"][0], label)]
        row = dict(n=1, detected=bool(during), top1=any(names(s, label) for s in subjects[:1]),
                   top3=any(names(s, label) for s in subjects[:3]), first=bool(right) and right[0] is during[0])
        for f in during:
            if f.get("cause") is None:
                verdicts[f.get("confidence", "unrated")].append(f in right)
                if f not in right:
                    wrong += 1
                    say(f"  wrong: {label['file']} {f.get('confidence', 'unrated')}: {f['sentence']}")
        for group in ("", label["system"], label["system"] + " " + label["kind"]):
            groups[group].update({k: int(v) for k, v in row.items()})
        if right:
            delays.append(seconds(right[0]["foundAt"]) - start)
            if label.get("onset_recorded", True):
                onsets.append(seconds(right[0]["since"]) - start)
        say(f"{'hit ' if row['top1'] else 'MISS'} {label['file']} {label['kind']} {label.get('service') or len(label['pods'])}"
            f" -> {ranked[0]['sentence'] if ranked else 'nothing'}")
    for group, c in sorted(groups.items()):
        if group:
            print(f"{group:28} faults {c['n']:3}  detected {c['detected']:3}  top1 {c['top1']:3}  top3 {c['top3']:3}")
    for confidence, are_right in sorted(verdicts.items()):
        print(f"{confidence:28} causes {len(are_right):3}  right {sum(are_right):3}")
    c, n = groups[""], max(1, groups[""]["n"])
    middle = lambda values: f"{statistics.median(values):.0f}" if values else "-"
    print(f"faults={c['n']} detected={c['detected']} top1={c['top1']} ({100 * c['top1'] / n:.0f}%) top3={c['top3']}"
          f" ({100 * c['top3'] / n:.0f}%) first={c['first']} wrong={wrong} false={false} healthy_min={healthy / 60:.0f}"
          f" delay_s={middle(delays)} onset_s={middle(onsets)} seconds={sum(r[1] for r in results.values()):.0f}"
          f" peak_mb={max(r[2] for r in results.values()):.0f}")


if __name__ == "__main__":
    arguments = [a for a in sys.argv[1:] if a != "-q"]
    if len(arguments) != 2:
        sys.exit(__doc__)
    score(arguments[1], lambda files: run(arguments[0], files), (lambda _: None) if "-q" in sys.argv else print)
