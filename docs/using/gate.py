import datetime, json, os, pathlib, sys, threading, time, urllib.error, urllib.request

queue = pathlib.Path("passages")
queue.mkdir(exist_ok=True)

def read():
    for direction, card in (line.split() for line in sys.stdin if len(line.split()) == 2):
        number, now = time.time_ns(), datetime.datetime.now(datetime.timezone.utc).isoformat()
        (queue / "new").write_text(json.dumps({"card": card, "direction": direction, "time": now, "number": number}))
        (queue / "new").rename(queue / f"{number}.json")

reader = threading.Thread(target=read, daemon=True)
reader.start()
while reader.is_alive() or any(queue.glob("*.json")):
    try:
        for file in sorted(queue.glob("*.json")):
            body = json.dumps(json.loads(file.read_text()) | {"key": os.environ["DLSMS_KEY"]}).encode()
            call = urllib.request.Request(os.environ["DLSMS"] + "/v1/passages", body, {"Content-Type": "application/json"})
            try:
                print(json.load(urllib.request.urlopen(call, timeout=15))["effect"], flush=True)
            except urllib.error.HTTPError as refusal:
                if refusal.code != 400:  # Only a wrong passage is given up.
                    raise
                print(refusal.read().decode(), file=sys.stderr)
            file.unlink()
    except OSError as problem:
        print("Will try again:", problem, file=sys.stderr, flush=True)
        time.sleep(2)
    time.sleep(0.1)
