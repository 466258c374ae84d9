/** @type {Record<keyof typeof import('./en-names-staff.js').texts, string>} */
export const texts = {
  'names.title': 'Namen gehen, Zahlen bleiben',
  'names.for-ever': 'Die Bibliothek speichert für immer, wer wo saß.',
  'names.kept-one': 'Die Bibliothek weiß einen Tag lang, wer wo saß.',
  'names.kept-many': 'Die Bibliothek weiß {count} Tage lang, wer wo saß.',
  'names.how': 'Ältere Reservierungen werden zu Summen nach Bereich, Tag und Stunde gezählt und dann gelöscht. '
    + 'Alte Einträge der Warteliste und die Namen im Protokoll gehen ebenfalls. '
    + 'Berichte behalten ihre Zahlen, und Konten bleiben bestehen.',
  'names.days': 'Tage mit Namen (0: für immer)',
  'names.sure-one': 'Ab sofort wird nach einem Tag alles gelöscht, was sagt, wer wo saß. '
    + 'Das lässt sich nicht rückgängig machen.',
  'names.sure-many': 'Ab sofort wird nach {count} Tagen alles gelöscht, was sagt, wer wo saß. '
    + 'Ältere Angaben gehen gleich. Das lässt sich nicht rückgängig machen.',
  'names.delete': 'Alte Namen löschen',
  'names.said': 'Die Frist für Namen ist gespeichert.',
  'report.nameless-one': 'Eine Reservierung dieses Zeitraums ist ohne Namen gespeichert. '
    + 'Verschiedene Personen, ferngebliebene Personen und Gruppen fehlen, weil sie Namen brauchen.',
  'report.nameless-many': '{number} Reservierungen dieses Zeitraums sind ohne Namen gespeichert. '
    + 'Sie zählen überall mit. '
    + 'Verschiedene Personen, ferngebliebene Personen und Gruppen fehlen, weil sie Namen brauchen.',
  'report.board': 'Wonach fragt der Bibliotheksausschuss?',
  'report.board-answer': 'Die Auslastung der Plätze lag bei {share} ({period}).',
  'report.board-method': 'Nach ISO 11620 ist die Auslastung der Anteil der angebotenen Plätze, die belegt sind. '
    + 'Hier steht ihr Mittel über alle geöffneten Minuten, gezählt nach Check-ins statt in Stichproben. '
    + 'Für einen Jahresbericht wählen Sie oben das letzte Jahr.',
  'report.months': 'Auslastung nach Monaten',
  'report.month': 'Monat',
  'report.occupancy': 'Auslastung',
  'report.open-days': 'Öffnungstage',
  'report.whole-period': 'Ganzer Zeitraum',
  'staff.report-MONTHS': 'Monate ({format})',
};
