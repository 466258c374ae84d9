# Recomputes an allocation: python3 check-draw.py draw.json. See docs/api/draw-method.md for the method.
import hashlib, json, sys

def sha256(text):
    return hashlib.sha256(text.encode()).hexdigest()

def fill(order, wishes, places, free, has):  # The first ticket that can get a better place takes it, again and again.
    at = 0
    while at < len(order) and free:
        code, old = order[at], has.get(order[at])
        wanted = [w for w in wishes[code] if w != "any"] + ([old] if old else places if "any" in wishes[code] else [])
        new = next((place for place in wanted if place == old or place in free), None)
        if new != old:
            has[code] = new
            free.remove(new)
            free.update([old] if old else [])
        at = 0 if old and new != old else at + 1

for file in sys.argv[1:] or sys.exit("Name a file with the answer of /v1/allocations/N/draw."):
    with open(file, "rb") as saved:
        draw = json.load(saved)
    number = draw["list"] and draw["allocation"]["number"] or sys.exit("It is not drawn, or its tickets are deleted.")
    sha256(draw["list"]) == draw["allocation"]["list_sha256"] or sys.exit("The list has another SHA-256.")
    lines = [line.split(" ") for line in draw["list"].split("\n")]
    places, tickets = [line[1] for line in lines if line[0] == "place"], [line for line in lines if line[0] == "ticket"]
    hashes = {t[1]: min(sha256(f"{number} {t[1]} {copy}") for copy in range(1, int(t[2]) + 1)) for t in tickets}
    order, wishes, has, out, fixed = sorted(hashes, key=hashes.get), {t[1]: t[3:] for t in tickets}, {}, set(), set()
    order == [ticket["code"] for ticket in draw["tickets"]] or sys.exit("The order differs.")
    for done in range(draw["rounds"] + 1):  # Apply what happened after so many rounds, then compute the next round.
        left = {t["code"] for t in draw["tickets"] if "leaving" in t and t["leaving"]["after_round"] <= done}
        for change in (change for change in draw["changes"] if change["after_round"] == done):
            (out.discard if change["kind"] == "PUT_BACK" else out.add)(str(change["place_id"]))
            has = {code: place for code, place in has.items() if place not in out}
        has = {code: place for code, place in has.items() if code not in left}
        fixed = (fixed | {t["code"] for t in draw["tickets"] if done in t["kept_after"]}) & has.keys()
        if done < draw["rounds"]:
            free = set(places) - out - set(has.values())
            fill([code for code in order if code not in left and code not in fixed], wishes, places, free, has)
    all(has.get(t["code"], "0") == str(t["place_id"]) for t in draw["tickets"]) or sys.exit("The places differ.")
    print(f"SHA-256 {sha256(draw['list'])}, number {number}: the order and places of {len(order)} tickets agree.")
