/** @type {Record<keyof typeof import('./en-draw.js').texts, string>} */
export const texts = {
  'title': 'Verlosungen',
  'about': 'Die Bibliothek verlost Schließfächer, Carrels und Arbeitsplätze für mehrere Monate. Alle können hier jede '
    + 'Ziehung nachprüfen.',
  'all': 'Alle Verlosungen',
  'none': 'Es ist keine Verlosung angekündigt.',
  'unknown': 'Eine Verlosung mit dieser Nummer gibt es nicht.',
  'loading': 'Wird geladen …',
  'again': 'Noch einmal versuchen',
  'contents': 'Auf dieser Seite',
  'contents.tickets': 'Lose',
  'contents.changes': 'Änderungen',
  'apply': 'Bewerben',

  'stage.OPEN': 'Sie können sich bewerben.',
  'stage.FROZEN': 'Die Bewerbungsfrist ist vorbei. Die öffentliche Zahl gibt es noch nicht.',
  'stage.AWAITS_NUMBER': 'Die Ziehung wartet, bis zwei Mitarbeitende die öffentliche Zahl eingegeben haben.',
  'stage.DRAWN': 'Die Lose sind gezogen. Die Plätze werden in der Reihenfolge der Lose vergeben.',
  'stage.OVER': 'Der Zeitraum der Leihen ist vorbei.',
  'stage.CANCELLED': 'Die Bibliothek hat diese Verlosung abgesagt.',
  'stage.ARCHIVED': 'Diese Verlosung endete vor mehr als 400 Tagen. Ihre Lose sind deshalb gelöscht.',

  'terms.title': 'Die Ankündigung',
  'terms.places': 'Plätze',
  'terms.period': 'Zeitraum der Leihen',
  'terms.apply-until': 'Bewerbungen bis',
  'terms.who': 'Wer sich bewerben darf',
  'terms.everybody': 'Alle Gruppen',
  'terms.confirmed': 'Die Hochschule muss das Konto bestätigt haben.',
  'terms.all-accounts': 'Auch Konten, die die Hochschule nicht bestätigt hat, zählen. Davon kann eine Person mehrere '
    + 'haben.',
  'terms.weights': 'Gewichte',
  'terms.weight': '{group}: {weight}',
  'terms.weights-mean': 'Ein Los mit Gewicht 2 hat die doppelte Chance auf Rang 1. Alle anderen Gruppen haben '
    + 'Gewicht 1.',
  'terms.no-weights': 'Alle Lose haben dieselbe Chance.',
  'terms.number': 'Öffentliche Zahl',
  'terms.substitute': 'Ersatzzahl',
  'terms.substitute-counts': 'Sie entscheidet, wenn die öffentliche Zahl bis dahin nicht eingegeben ist.',
  'terms.hex': '64 Hexadezimalziffern',
  'terms.whole': '{count} ganze Zahlen',
  'terms.answer': 'Stunden, um ein Angebot anzunehmen',
  'terms.extension': 'Tage, um die verlängert werden kann',
  'terms.no-extension': 'Keine',

  'history.title': 'Was wann geschah',
  'history.announced': 'Die Verlosung wurde angekündigt. Ihre Bedingungen kann seitdem niemand ändern.',
  'history.will-freeze': 'Die Bewerbungsfrist endet, und die Liste der Lose wird eingefroren.',
  'history.frozen': 'Die Liste wurde eingefroren (Lose: {count}). Jede Änderung ergäbe einen anderen '
    + 'Fingerabdruck (SHA-256) als diesen:',
  'history.frozen-late': 'Die Liste wurde erst eingefroren, als es die erste Zahl schon gab. '
    + 'Deshalb zählt nur die Ersatzzahl.',
  'history.frozen-too-late': 'Die Liste wurde erst eingefroren, als es beide Zahlen schon gab. '
    + 'Deshalb zählt keine, und die Bibliothek muss die Verlosung neu ankündigen.',
  'history.will-come': 'Die öffentliche Zahl entsteht. Vorher kennt sie niemand. Ihre Quelle ist:',
  'history.awaited': 'Die Zahl ist fällig, aber noch haben nicht zwei Mitarbeitende dieselbe eingegeben. Ihre Quelle '
    + 'ist:',
  'history.will-substitute': 'Ist die Zahl bis dahin nicht eingegeben, entscheidet die Ersatzzahl aus der Ankündigung.',
  'history.substituted': 'Die erste Zahl wurde nicht rechtzeitig eingegeben, also zählt nur die Ersatzzahl. Die erste '
    + 'sollte von hier kommen:',
  'history.drawn': 'Zwei Mitarbeitende haben dieselbe Zahl eingegeben, und sie hat die Reihenfolge bestimmt. Ihre '
    + 'Quelle ist:',
  'history.mismatches': 'So oft haben Mitarbeitende voneinander abweichende Zahlen eingegeben: {count}.',
  'history.cancelled': 'Die Bibliothek hat die Verlosung abgesagt. Angebote und Nachrücken endeten, die Leihen '
    + 'laufen weiter.',
  'history.zone': 'Alle Zeiten sind die der Bibliothek ({zone}).',

  'check.title': 'Selbst nachprüfen',
  'check.about': 'Ihr Browser berechnet den Fingerabdruck, die Reihenfolge und alle Plätze neu und vergleicht sie mit '
    + 'dieser Seite.',
  'check.about-list': 'Ihr Browser berechnet den Fingerabdruck neu und vergleicht die Liste mit dieser Seite.',
  'check.plain-http': 'Diese Seite kam unverschlüsselt, also könnte jemand sie unterwegs verändert haben. Sie '
    + 'berechnet SHA-256 außerdem mit eigenem Code, weil Browser ihren nur mit HTTPS anbieten. Prüfen Sie zur '
    + 'Sicherheit die gespeicherten Dateien.',
  'check.run': 'Neu berechnen',
  'check.run-list': 'Liste prüfen',
  'check.running': 'Ihr Browser rechnet …',
  'check.agrees': 'Alles stimmt: Reihenfolge und Plätze folgen aus der Liste, der Zahl und den Änderungen auf dieser '
    + 'Seite.',
  'check.list-agrees': 'Die Liste stimmt mit dieser Seite überein. Vor einer Ziehung gibt es keine Reihenfolge zu '
    + 'prüfen.',
  'check.differs': 'Etwas weicht ab. Bitte speichern Sie unten das Protokoll und sagen Sie es der Bibliothek.',
  'check.failed': 'Das Protokoll ließ sich nicht neu berechnen, also ist nichts bestätigt ({error}).',
  'holds.list': 'Die Liste hat den SHA-256, den diese Seite zeigt.',
  'holds.terms': 'Die Ankündigung ist die aus der Liste.',
  'holds.places': 'Die Plätze sind die aus der Liste ({places}).',
  'holds.tickets': 'Die Lose sind die aus der Liste ({tickets}).',
  'holds.number': 'Die Zahl hat die angekündigte Form, und ihre Quelle ist die, die bei der Ziehung galt.',
  'holds.order': 'Die Zahl ergibt diese Reihenfolge.',
  'holds.rounds': 'Jedes Los hat den Platz, den das Verfahren ihm gibt (Runden: {rounds}).',
  'fails.list': 'Die Liste hat einen anderen SHA-256, als diese Seite zeigt.',
  'fails.terms': 'Die Ankündigung weicht von der Liste ab.',
  'fails.places': 'Die Plätze weichen von der Liste ab.',
  'fails.tickets': 'Die Lose weichen von der Liste ab.',
  'fails.number': 'Die Zahl passt nicht zur Ankündigung.',
  'fails.order': 'Die Zahl ergibt eine andere Reihenfolge.',
  'fails.rounds': 'Das Verfahren ergibt andere Plätze.',
  'differs.list': 'Ihr Browser hat {hash} berechnet.',
  'differs.only-list': 'Nur in der Liste steht: {line}',
  'differs.only-page': 'Nur auf dieser Seite steht: {line}',
  'differs.spelling': 'Sie ist nicht in der angekündigten Form geschrieben.',
  'differs.source': 'Ihre Quelle galt bei der Ziehung nicht.',
  'differs.frozen-late': 'Es gab sie schon, bevor die Liste eingefroren wurde.',
  'differs.order': 'Rang {rank}: Ihr Browser hat {computed} berechnet, diese Seite zeigt {shown}.',
  'differs.place': 'Los {code}: Ihr Browser hat {computed} berechnet, diese Seite zeigt {shown}.',
  'differs.weight': 'Los {code} hat das Gewicht {weight}, das nicht ausgeschrieben war.',
  'differs.none': 'nichts',
  'differs.more': 'Weitere Abweichungen: {count}.',

  'compare.title': 'Mit anderen Quellen vergleichen',
  'compare.about': 'Diese Seite allein kann nicht beweisen, dass die Liste älter ist als die Zahl und dass die Zahl '
    + 'die echte ist. Was Sie hier einfügen, bleibt in Ihrem Browser.',
  'compare.hash': 'Der SHA-256 aus Ihrer E-Mail',
  'compare.number': 'Die Zahl aus ihrer Quelle',
  'compare.source': 'Sie finden die Zahl hier:',
  'compare.not-hex': 'Das sind nicht 64 Hexadezimalziffern (0 bis 9 und a bis f).',
  'compare.not-whole': 'Das sind nicht {count} ganze Zahlen.',
  'compare.same-hash': 'Diese Seite zeigt denselben SHA-256.',
  'compare.other-hash': 'Diese Seite zeigt einen anderen SHA-256. Wenn Ihre E-Mail diese Verlosung betrifft, sagen '
    + 'Sie es der Bibliothek.',
  'compare.same-number': 'Mit dieser Zahl wurde gezogen.',
  'compare.other-number': 'Gezogen wurde mit einer anderen Zahl. Wenn Ihre die angekündigte ist, sagen Sie es der '
    + 'Bibliothek.',
  'files.title': 'Ohne diese Seite prüfen',
  'files.list': 'Liste speichern',
  'files.record': 'Protokoll speichern',
  'files.hash': 'Dieser Befehl zeigt den Fingerabdruck der gespeicherten Liste:',
  'files.python': 'Ein kurzes Python-Programm aus dem Handbuch von DL-SMS berechnet Reihenfolge und Plätze aus dem '
    + 'Protokoll:',

  'ticket.title': 'Los {code}',
  'ticket.unknown': 'In der Liste gibt es kein Los mit diesem Code.',
  'ticket.not-public': 'Lose stehen hier erst, wenn die Liste eingefroren ist.',
  'ticket.rank': 'Es hat Rang {rank} von {all}.',
  'ticket.weighs': 'Sein Gewicht ist {weight}.',
  'ticket.ahead': 'Frühere Lose, die auch warten: {count}.',
  'ticket.kept': 'Nach Runde {round} rückte es nicht mehr auf höhere Wünsche nach: Der Platz wurde behalten, der '
    + 'Schlüssel ausgegeben, oder der Zeitraum hat begonnen.',
  'ticket.left-after': 'Es ist nach Runde {round} ausgeschieden.',
  'ticket.wishes': 'Wünsche',
  'ticket.any': 'jeder andere Platz',
  'tickets.drawn': 'Die Lose in der gezogenen Reihenfolge',
  'tickets.listed': 'Die Lose, nach Code geordnet',
  'tickets.search': 'Los nach Code oder Platz suchen',
  'tickets.rank': 'Rang {rank}',
  'tickets.wishes': 'Gewicht {weight}. Wünsche:',
  'fate.listed': 'Wartet auf die Ziehung',
  'fate.waits': 'Kann nachrücken',
  'fate.none': 'Ohne Platz',
  'fate.offered': 'Hat ein Angebot für {place}',
  'fate.accepted': 'Hat {place} angenommen',
  'left.DECLINED': 'Hat abgelehnt oder verzichtet',
  'left.LAPSED': 'Hat nicht rechtzeitig angenommen',
  'left.GAVE_BACK': 'Hat den Platz zurückgegeben',
  'left.GAVE_BACK_AT_DESK': 'Hat den Platz laut Theke zurückgegeben',
  'left.REMOVED': 'Von der Bibliothek entfernt',
  'left.ERASED': 'Ausgeschieden, weil die Bibliothek das Konto gelöscht hat',
  'left.CANCELLED': 'Ausgeschieden, weil die Verlosung abgesagt wurde',

  'places.search': 'Platz nach Nummer oder Bereich suchen',
  'place.free': 'Kein Los hat ihn',
  'place.out': 'Herausgenommen',
  'place.own': 'Dieses Los hat ihn',
  'place.offered': 'Angeboten an',
  'place.accepted': 'Angenommen von',
  'kind.LOCKER': 'Schließfach',
  'kind.CARREL': 'Carrel',
  'kind.SEAT': 'Arbeitsplatz',

  'changes.title': 'Was die Bibliothek nachträglich geändert hat',
  'changes.none': 'Die Bibliothek hat nichts geändert.',
  'changes.OUT_OF_ORDER': '{place} wurde herausgenommen, weil der Platz defekt ist.',
  'changes.TAKEN_OUT': '{place} wurde herausgenommen.',
  'changes.PUT_BACK': '{place} wurde wieder aufgenommen.',
  'changes.reason': 'Grund: {reason}',
  'changes.no-reason': 'Es ist kein Grund veröffentlicht.',

  'pages.range': '{from} bis {to} von {all}',
  'pages.none': 'Nichts gefunden.',
  'pages.first': 'Anfang',
  'pages.previous': 'Zurück',
  'pages.next': 'Weiter',
  'pages.last': 'Ende',

  'method.title': 'So wird gezogen',
  'method.list': 'Jede Bewerbung erhält ein Los mit einem zufälligen Code. Am Ende der Frist wird die Liste der Lose, '
    + 'Wünsche, Plätze und Bedingungen eingefroren und ihr Fingerabdruck veröffentlicht.',
  'method.number': 'Mindestens einen Tag später erscheint eine Zahl bei einer öffentlichen Quelle, die die '
    + 'Ankündigung nennt.',
  'method.order': 'Jedes Los erhält den SHA-256 des Textes „ZAHL CODE 1“. Ein Los mit Gewicht 2 erhält auch den von '
    + '„ZAHL CODE 2“ und so weiter, und sein kleinster Wert zählt. Das Los mit dem kleinsten Wert kommt zuerst.',
  'method.places': 'In dieser Reihenfolge erhält jedes Los seinen besten Wunsch, der noch frei ist.',
  'method.rounds': 'Werden Plätze frei, vergibt eine weitere Runde sie in derselben Reihenfolge. Niemand erhält '
    + 'dadurch einen schlechteren Wunsch. Wer seinen Platz behält oder den Schlüssel bekommt, wechselt nicht mehr, '
    + 'und ab Beginn des Zeitraums gilt das für alle. Deshalb kann ein späteres Los einen Platz haben, den sich ein '
    + 'früheres gewünscht hat.',
  'method.limits': 'Keine Rechnung kann zeigen, dass jedes Los einer anderen Person gehört und das richtige Gewicht '
    + 'hat, oder dass jemand wirklich abgelehnt oder einen Platz behalten hat. Prüfen Sie deshalb bitte, ob Ihr '
    + 'eigenes Los richtig dasteht.',
};
