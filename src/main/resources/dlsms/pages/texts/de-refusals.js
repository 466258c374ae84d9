/** @type {Record<keyof typeof import('./en-refusals.js').texts, string>} */
export const texts = {
  TOKEN_REQUIRED: 'Bitte zuerst anmelden.',
  TOKEN_EXPIRED: 'Die Sitzung ist beendet. Bitte neu anmelden.',
  TOKEN_INVALID: 'Die Sitzung ist nicht mehr gültig. Bitte neu anmelden.',
  CREDENTIALS_WRONG: 'Kennung und Passwort passen nicht zusammen. Bitte prüfen. '
    + 'Wer das Passwort vergessen hat, bekommt in der Bibliothek einen Code.',
  'CREDENTIALS_WRONG-LOCKED': 'Das Uni-Konto ist zurzeit gesperrt, meist nach zu vielen falschen Passwörtern. '
    + 'Bitte warten oder beim IT-Service der Universität fragen.',
  'CREDENTIALS_WRONG-CLOSED':
    'Das Uni-Konto ist geschlossen oder abgelaufen. Bitte beim IT-Service der Universität fragen.',
  'CREDENTIALS_WRONG-PASSWORD_EXPIRED':
    'Das Uni-Passwort ist abgelaufen. Bitte bei der Universität ein neues wählen und sich damit hier anmelden.',
  ID_TOKEN_INVALID:
    'Die Universität hat nicht bestätigt, wer Sie sind. Bitte noch einmal anmelden; '
    + 'kommt es wieder vor, sagen Sie es der Bibliothek.',
  LIBRARY_ACCOUNT:
    'Diese Kennung gehört zu einem Konto der Bibliothek. Bitte dessen Passwort nehmen oder dort fragen.',
  LINK_NEEDS_PASSWORD:
    'Mit Ihrer Kennung gibt es schon ein Konto. Bitte einmal dessen Passwort oder einen Code der Bibliothek eingeben.',
  LINKED_TO_ANOTHER: 'Das Konto mit Ihrer Kennung gehört jemand anderem. Bitte in der Bibliothek fragen.',
  PASSWORDS_OFF: 'Bitte mit dem Uni-Konto anmelden.',
  REGISTRATION_OFF: 'Konten legt die Bibliothek an. Bitte dort fragen.',
  MAIL_OFF: 'Diese Bibliothek verschickt keine E-Mails. Alles steht hier auf der Seite.',
  NOTIFICATIONS_OFF: 'Diese Bibliothek verschickt keine Mitteilungen. Alles steht hier auf der Seite.',
  NOT_ALLOWED: 'Dieses Konto darf das nicht. Bitte in der Bibliothek fragen.',
  BAD_TEXT: 'Bitte „{field}“ prüfen: nicht leer, höchstens {limit} Zeichen, keine ungewöhnlichen Zeichen.',
  'BAD_TEXT-password': 'Ein Passwort hat mindestens 8 und höchstens 72 Zeichen. Bitte ein anderes wählen.',
  BAD_TIME: 'Bitte „{field}“ prüfen: Dieses Datum oder diese Uhrzeit gibt es nicht.',
  BAD_VALUE: 'Bitte „{field}“ prüfen: Dieser Wert ist hier nicht möglich.',
  BAD_MESSAGE: 'Die Bibliothek konnte nicht lesen, was diese Seite geschickt hat. Bitte die Seite neu laden.',
  SEAT_OR_BRANCH_NEEDED: 'Bitte den Platz oder die Bibliothek wählen, auf die gewartet werden soll.',
  ACCOUNT_UNKNOWN: 'Niemand hat diese Kennung. Bitte prüfen oder nach dem Namen suchen.',
  BRANCH_UNKNOWN: 'Diese Bibliothek gibt es nicht mehr. Bitte eine andere wählen.',
  AREA_UNKNOWN: 'Diesen Bereich gibt es in der Bibliothek nicht. Bitte einen anderen wählen.',
  SEAT_UNKNOWN: 'Diesen Platz gibt es nicht. Bitte die Nummer auf dem Tisch prüfen.',
  RESERVATION_UNKNOWN: 'Diese Reservierung gibt es nicht mehr. Bitte die Seite neu laden.',
  WAITLIST_ENTRY_UNKNOWN: 'Auf diesen Platz wird nicht mehr gewartet. Bitte die Seite neu laden.',
  LINK_OVER: 'Dieser Link gilt nicht mehr. Bitte die Seite der Bibliothek öffnen und anmelden.',
  STUDENT_ID_TAKEN: 'Mit dieser Kennung gibt es schon ein Konto. Bitte damit anmelden oder die Kennung prüfen.',
  SEAT_TAKEN: 'Der Platz ist von {start_time} bis {end_time} vergeben. Bitte anderen Platz oder andere Zeit wählen.',
  OFFERED: 'Der Platz ist bis {possible_from_time} für jemanden frei gehalten, der gewartet hat. '
    + 'Bitte einen anderen wählen.',
  REQUEST_ID_REUSED: 'Mit dieser Anfrage wurde schon etwas anderes getan. Bitte die Seite neu laden und wiederholen.',
  USER_UNKNOWN: 'Dieses Konto gibt es nicht mehr. Bitte in der Bibliothek fragen.',
  SEAT_IN_MAINTENANCE: 'Dieser Platz ist gesperrt. Bitte einen anderen wählen.',
  END_NOT_AFTER_START: 'Das Ende muss nach dem Beginn liegen. Bitte ein späteres Ende wählen.',
  TOO_LONG: 'Ein Platz ist für höchstens {hours_max} zu haben. Bitte ein früheres Ende wählen.',
  ALREADY_OVER: 'Diese Zeit ist schon vorbei. Bitte eine spätere wählen.',
  STARTED_TOO_LONG_AGO: 'Ein Platz verfällt {check_in_late_minutes} nach dem Beginn, wenn niemand eincheckt. '
    + 'Dieser Beginn liegt zu lange zurück, der früheste ist {possible_from_time}.',
  TOO_FAR_AHEAD: 'Plätze sind höchstens {days_max} im Voraus zu haben. Bitte einen früheren Tag wählen.',
  BLOCKED: 'Dieses Konto kann zurzeit keine Plätze reservieren. Bitte in der Bibliothek melden.',
  PAUSED: 'Mehrere Reservierungen blieben ungenutzt. Neue sind ab {possible_from_time} wieder möglich.',
  EMAIL_CODE_WRONG: 'Das ist nicht der Code aus der neuesten E-Mail, oder er ist zu alt. '
    + 'Bitte prüfen oder einen neuen anfordern.',
  OWN_ACCOUNT: 'Das geht nicht mit dem eigenen Konto. Bitte jemand anderen vom Personal darum bitten.',
  TOO_SHORT: 'Eine Reservierung dauert hier mindestens {minutes_min}. Bitte ein späteres Ende wählen.',
  LONGER_THAN_ALLOWED: 'Eine Reservierung dauert hier höchstens {minutes_max}. Bitte ein früheres Ende wählen.',
  START_BETWEEN_STEPS: 'Reservierungen beginnen sofort oder alle {start_step_minutes}. '
    + 'Der nächste Beginn ist {possible_from_time}.',
  NOT_OPEN_YET: 'Plätze sind {ahead_hours_max} im Voraus zu haben, für diese Zeit also ab {possible_from_time}.',
  DAY_NOT_OPEN_YET: 'Plätze sind {ahead_days_max} im Voraus zu haben, für diesen Tag also ab {possible_from_time}.',
  CLOSED: 'Die Bibliothek ist von {start_time} bis {end_time} geschlossen. Bitte eine andere Zeit wählen.',
  SEAT_CLOSED_THEN: 'Der Platz ist bis {possible_from_time} gesperrt. Bitte anderen Platz oder spätere Zeit wählen.',
  DAY_TOO_LONG: 'Eine Person kann einen Platz {day_minutes_max} am Tag haben. Bitte kürzer oder an einem anderen Tag.',
  DAY_HAS_ENOUGH: 'Mehr Reservierungen am Tag darf eine Person nicht haben ({day_reservations_max}). '
    + 'Bitte einen anderen Tag wählen.',
  WEEK_TOO_LONG: 'Eine Person kann einen Platz {week_minutes_max} in der Woche haben. '
    + 'Bitte kürzer oder in einer anderen Woche.',
  WEEK_HAS_ENOUGH: 'Mehr Reservierungen in der Woche darf eine Person nicht haben ({week_reservations_max}). '
    + 'Bitte eine andere Woche wählen.',
  CLOSING_HITS_RESERVATIONS: 'Reservierungen in diesen Zeiten: {reservations}. '
    + 'Bitte ihre Stornierung erlauben oder andere Zeiten wählen.',
  TOO_MANY_OPEN: 'Mehr Reservierungen darf eine Person nicht haben ({open_reservations_max}). '
    + 'Bitte zuerst eine zurückgeben.',
  HAS_SEAT_THEN: 'Von {start_time} bis {end_time} ist schon ein anderer Platz reserviert. '
    + 'Bitte ihn zuerst zurückgeben oder eine andere Zeit wählen.',
  CANNOT_CHECK_IN: 'Einchecken geht nicht: Diese Reservierung {status}. Wer einen Platz braucht, wählt einen freien.',
  TOO_EARLY_TO_CHECK_IN: 'Zum Einchecken ist es zu früh. Möglich ist es ab {possible_from_time}.',
  TOO_LATE_TO_CHECK_IN: 'Diese Reservierung ist vorbei. Wer einen Platz braucht, wählt einen freien.',
  CANNOT_EXTEND: 'Verlängern geht nicht: Diese Reservierung {status}. Wer einen Platz braucht, wählt einen freien.',
  CANNOT_MOVE: 'Umziehen geht nicht: Diese Reservierung {status}. Wer einen Platz braucht, wählt einen freien.',
  CANNOT_UNDO: 'Das lässt sich nicht mehr rückgängig machen. Bitte einen Platz neu reservieren.',
  ALREADY_BEGUN: 'Diese Reservierung hat begonnen. Sie können noch umziehen, verlängern oder sie zurückgeben.',
  NOT_A_SLOT: 'Hier sind nur diese Zeiten zu haben: {slots}. Bitte eine davon wählen.',
  LENGTH_BETWEEN_STEPS: 'Die Dauer geht hier in Schritten von {length_step_minutes}. Bitte ein anderes Ende wählen.',
  TOO_LATE_TO_RESERVE: 'Plätze sind hier mindestens {reserve_before_minutes} vorher zu reservieren. '
    + 'Der früheste Beginn ist {possible_from_time}.',
  TOO_LATE_TO_CANCEL: 'Das geht nur bis {cancel_before_minutes} vor dem Beginn. '
    + 'Wenn Sie nicht kommen können, sagen Sie es bitte der Bibliothek.',
  ONLY_FOR_NOW: 'Diese Plätze sind nicht im Voraus zu haben. Bitte reservieren Sie erst, wenn Sie einen brauchen.',
  RESERVATION_NEEDED: 'Dieser Platz muss zuerst reserviert werden. Das geht unter „Plätze“.',
  TOO_EARLY_TO_EXTEND: 'Verlängern geht frühestens {extend_within_minutes} vor dem Ende.',
  OTHERS_WAIT:
    'Andere warten, darum dauert eine Reservierung höchstens {minutes_max}. Bitte geben Sie den Platz dann frei.',
  MONTH_TOO_LONG: 'Eine Person kann einen Platz {month_minutes_max} im Monat haben. '
    + 'Bitte kürzer oder in einem anderen Monat reservieren.',
  MONTH_HAS_ENOUGH: 'Mehr Reservierungen im Monat darf eine Person nicht haben ({month_reservations_max}). '
    + 'Bitte einen anderen Monat wählen.',
  TERM_TOO_LONG: 'Eine Person kann einen Platz {term_minutes_max} im Semester haben. '
    + 'Bitte kürzer oder in einem anderen Bereich reservieren.',
  TERM_HAS_ENOUGH: 'Mehr Reservierungen im Semester darf eine Person nicht haben ({term_reservations_max}). '
    + 'Bitte einen anderen Bereich versuchen.',
  ONLY_FOR_GROUPS: 'Dieser Platz ist nur für diese Gruppen: {groups_only}. Bitte einen anderen Bereich wählen.',
  NOT_FOR_GROUP: 'Dieser Platz ist nicht für diese Gruppen: {groups_excluded}. Bitte einen anderen Bereich wählen.',
  TOO_FEW_PEOPLE: 'Dieser Raum ist für mindestens {people_min} Personen. '
    + 'Bitte mit mehr Personen kommen oder einen anderen Bereich wählen.',
  TOO_MANY_PEOPLE: 'Hier ist nur Platz für {people}. Bitte einen größeren Raum wählen.',
  TOO_FEW_GUESTS: 'Bitte mehr Gäste einladen. Nötige Zusagen: {confirmations_min}.',
  GUEST_UNKNOWN:
    'Niemand sonst hat die Kennung oder E-Mail-Adresse „{guest}“. Bitte prüfen. Sich selbst müssen Sie nicht nennen.',
  CANNOT_CHANGE_PARTY: 'Die Gäste lassen sich nicht ändern: Diese Reservierung {status}. Bitte die Seite neu laden.',
  NOT_INVITED: 'Diese Einladung gilt nicht mehr. Bitte fragen Sie die Person, die Sie eingeladen hat.',
  GUEST_ELSEWHERE: 'Einer Ihrer Gäste ist dann in einem anderen Raum. Bitte ändern Sie zuerst die Gäste.',
  GUEST_BUSY: 'Von {start_time} bis {end_time} sind Sie in einem anderen Raum. Bitte sagen Sie dort zuerst ab.',
  GUEST_NEEDED: 'Der Raum wird genutzt und braucht diese Zusage. Z'
    + 'uerst muss ein anderer Gast zusagen oder der Raum freigegeben werden.',
  NOT_CONFIRMED_YET:
    'Einchecken geht erst, wenn genug Gäste zugesagt haben ({confirmations_min}). Bitte erinnern Sie sie daran.',
  NOT_APPROVED_YET:
    'Einchecken geht erst, wenn die Bibliothek die Reservierung genehmigt hat. Bitte warten oder dort fragen.',
  APPROVAL_NEEDED: 'Mehr Zeit muss die Bibliothek genehmigen. Bitte dort fragen.',
  NOT_AWAITING_APPROVAL: 'Diese Reservierung wartet auf keine Genehmigung. Bitte die Seite neu laden.',
  NETWORK_NEEDED: 'Das geht nur in der Bibliothek. Bitte mit ihrem WLAN verbinden oder an der Theke fragen.',
  CODE_NEEDED: 'Bitte den Code vom Bildschirm in diesem Bereich scannen oder eintippen, oder an der Theke fragen.',
  DESK_NEEDED:
    'Die Bibliothek muss bestätigen, dass Sie da sind. Bitte zeigen Sie Ihren Ausweis an der Theke oder am Eingang.',
  CODE_WRONG: 'Das ist nicht der Code für diesen Platz. Bitte den vom Bildschirm im Bereich des Platzes nehmen.',
  CODE_TOO_OLD: 'Dieser Code ist zu alt. Bitte den nehmen, den der Bildschirm jetzt zeigt.',
  NOTHING_DUE: 'Hier ist jetzt keine Reservierung einzuchecken. Wer einen Platz braucht, wählt einen freien.',
  CANNOT_REPORT:
    'Dieser Platz lässt sich jetzt nicht als leer melden. Bitte einen freien wählen oder an der Theke fragen.',
  REPORTED_RECENTLY: 'Dieser Platz wurde in der letzten Stunde schon gemeldet.',
  NOT_OVER: 'Nur Reservierungen, die vorbei sind, lassen sich importieren.',
  DEVICE_KEY_INVALID:
    'Der Schlüssel dieses Geräts gilt nicht. Bitte das Gerät von der Bibliothek neu einrichten lassen.',
  NO_BREAKS: 'Dieser Platz bleibt während einer Pause nicht reserviert. Bitte ihn beim Gehen zurückgeben.',
  CANNOT_LEAVE: 'Eine Pause geht nicht: Diese Reservierung {status}. Bitte zuerst einchecken oder einen Platz wählen.',
  CANNOT_END: 'Beenden geht jetzt nicht: Diese Reservierung {status}. Bitte die Seite neu laden.',
  SEAT_HAS_RESERVATIONS: 'Reservierungen dieses Platzes: {reservations}. '
    + 'Bitte verlegen oder stornieren, dann den Platz sperren.',
  CANNOT_CANCEL: 'Es gibt nichts zu stornieren: Diese Reservierung {status}. Bitte die Seite neu laden.',
  SEAT_LENT: 'Dieser Platz ist bis {possible_from_time} in Dauerleihe. Bitte einen anderen wählen.',
  LOAN_PLACE_UNKNOWN: 'Diesen Platz gibt es in dieser Bibliothek nicht. Bitte die Seite neu laden.',
  LOAN_UNKNOWN: 'Diese Leihe gibt es nicht mehr. Bitte die Seite neu laden.',
  ALLOCATION_UNKNOWN: 'Diese Verlosung gibt es nicht. Bitte die Adresse prüfen.',
  APPLICATION_UNKNOWN: 'Dieses Los gibt es nicht. Bitte die Seite neu laden.',
  PLACE_PROMISED: '{place} ist dann anderen zugesagt. Bitte einen anderen Platz oder Zeitraum wählen.',
  PLACE_OUT_OF_ORDER: '{place} ist defekt. Bitte einen anderen Platz wählen.',
  PLACE_IN_USE: 'Zu diesem Platz gibt es Leihen oder Verlosungen. Bitte stattdessen als defekt markieren.',
  LOAN_OVER: 'Diese Leihe ist vorbei. Bitte ihren Zeitraum prüfen.',
  KEY_STILL_OUT: 'Der Schlüssel dieses Platzes muss erst an die Theke zurück.',
  NO_KEY_OUT: 'Zu dieser Leihe ist kein Schlüssel ausgegeben. Bitte die Seite neu laden.',
  NO_REMINDER_DUE: 'Erinnert wird nur an überfällige Schlüssel, einmal am Tag.',
  NO_EXTENSION: 'Diese Leihe lässt sich nicht oder nicht noch einmal verlängern. Bitte die Bibliothek fragen.',
  EXTENSION_TOO_EARLY: 'Verlängern lässt sich eine Leihe frühestens {extend_within_days} vor ihrem Ende.',
  EXTENSION_TOO_LONG: 'Bitte einen Tag nach dem Ende wählen, höchstens {extension_days} später.',
  APPLICATIONS_CLOSED: 'Die Bewerbungsfrist ist vorbei.',
  ACCOUNT_NOT_CONFIRMED: 'Bitte melden Sie sich für die Bewerbung mit Ihrem Hochschulkonto an.',
  ALLOCATION_FOR_GROUPS:
    'Nur diese Gruppen können sich bewerben: {groups}. Wenn Sie dazugehören, sagen Sie es bitte der Bibliothek.',
  NOT_IN_ALLOCATION: 'Dieser Platz gehört nicht zur Verlosung. Bitte einen anderen wählen.',
  ALLOCATION_OVER: 'Diese Verlosung ist vorbei oder abgesagt. Bitte die Seite neu laden.',
  NUMBER_TOO_EARLY: 'Diese Zahl gibt es noch nicht.',
  SUBSTITUTE_COUNTS: 'Für die erste Zahl ist es zu spät. Bitte die Ersatzzahl eingeben.',
  NUMBER_MALFORMED: 'Das ist nicht die angekündigte Zahl. Bitte ganz und ohne Zusätze kopieren.',
  ALREADY_DRAWN: 'Die Ziehung hat schon stattgefunden. Bitte die Seite neu laden.',
  NOT_DRAWN_YET: 'Das ist erst nach der Ziehung möglich.',
  NO_OFFER: 'Dieses Angebot ist vorbei oder hat sich geändert. Bitte die Seite neu laden.',
  PLACE_ACCEPTED_ALREADY: 'Sie haben diesen Platz angenommen. Um ihn zurückzugeben, beenden Sie die Leihe.',
  REASON_NEEDED: 'Bitte einen Grund angeben. Die Betroffenen lesen ihn.',
  UPGRADE_UNDER_WAY: 'Das geht erst nach der Aktualisierung des Systems. Bitte später am Tag noch einmal versuchen.',
  NOT_NOW: 'Das geht zurzeit nicht. Bitte später noch einmal versuchen. Das System sagt: {detail}',
  NOT_LEADER: 'Darüber entscheidet gerade ein anderer Server. Bitte in einer Minute noch einmal versuchen.',
  LIMIT_REACHED: 'Für mehr ist kein Raum ({limit}: {max}). Bitte der Bibliothek melden.',
  BUSY: 'Viele wollen gerade gleichzeitig etwas. Bitte {wait} noch einmal versuchen.',
  'BUSY-password': 'Es gab zu viele falsche Passwörter. Bitte {wait} noch einmal versuchen '
    + 'oder in der Bibliothek einen Code holen.',
  'BUSY-directory': 'Es gab zu viele falsche Passwörter. Bitte {wait} noch einmal versuchen: '
    + 'Weitere könnten das Uni-Konto sperren.',
  'BUSY-code': 'Das waren zu viele Codes. Bitte {wait} noch einmal versuchen.',
  'BUSY-screen': 'Es gab zu viele falsche Codes. Bitte {wait} noch einmal versuchen oder an der Theke fragen.',
  'BUSY-guests':
    'Sie haben zu viele Gäste ohne Konto genannt. Bitte die Kennungen prüfen und {wait} noch einmal versuchen.',
  'LIMIT_REACHED-guests': 'Sie können bis zu {max} Gäste einladen. Bitte weniger nennen.',
  'LIMIT_REACHED-wishes': 'Sie können bis zu {max} Wünsche nennen. Bitte weniger nennen.',
  'LIMIT_REACHED-places': 'Bitte höchstens {max} Plätze auf einmal wählen.',
  NO_LEADER: 'Nichts wurde geändert, denn die Server ordnen sich gerade. Bitte in einer Minute noch einmal versuchen.',
  NO_MAJORITY: 'Nichts wurde geändert, denn zu wenige Server arbeiten. Bitte in einigen Minuten noch einmal versuchen.',
  OUTCOME_UNKNOWN: 'Ob das getan wurde, steht noch nicht fest. '
    + 'Bitte die Seite neu laden und nachsehen, bevor es wiederholt wird.',
  NOT_CONFIRMED: 'Die Server der Bibliothek antworten gerade nicht. Bitte in einer Minute noch einmal versuchen.',
  NOT_READY: 'Der Server der Bibliothek startet gerade. Bitte in einer Minute noch einmal versuchen.',
  STREAM_TOO_OLD: 'Die Seite hat ihre Verbindung verloren. Kommt sie nicht wieder, bitte die Seite neu laden.',
  INTERNAL: 'Das war unser Fehler. Bitte noch einmal versuchen und der Bibliothek melden, wenn er bleibt.',

  BAD_REQUEST: 'Die Bibliothek konnte nicht lesen, was diese Seite geschickt hat. Bitte die Seite neu laden.',
  NOT_FOUND: 'Unter dieser Adresse gibt es nichts. Bitte auf der ersten Seite neu beginnen.',
  METHOD_NOT_ALLOWED: 'Diese Seite passt nicht zum Server der Bibliothek. Bitte neu laden.',
  REQUEST_ENTITY_TOO_LARGE: 'Diese Datei ist zu groß. Bitte teilen und die Teile schicken.',
  INTERNAL_SERVER_ERROR: 'Das war unser Fehler. Bitte noch einmal versuchen und der Bibliothek melden, wenn er bleibt.',
  OTHER_SITE: 'Das kam von einer anderen Website und wurde nicht getan. '
    + 'Bitte auf der Seite der Bibliothek wiederholen.',
  NO_ANSWER: 'Die Bibliothek antwortet nicht. Bitte das Netz prüfen und noch einmal versuchen.',

  'refusal-from': 'Möglich ist das ab {possible_from_time}.',
  'refusal-item': 'Nummer {item}:',
  'refusal-moment': '{day}, {clock}',

  'was-CONFIRMED': 'ist noch nicht eingecheckt',
  'was-CHECKED_IN': 'ist schon eingecheckt',
  'was-COMPLETED': 'ist vorbei',
  'was-CANCELLED': 'wurde storniert',
  'was-NO_SHOW': 'ist verfallen, weil niemand rechtzeitig kam',

  'field-student_id': 'Kennung',
  'field-name': 'Name',
  'field-password': 'Passwort',
  'field-email': 'E-Mail-Adresse',
  'field-card': 'Kartennummer',
  'field-group': 'Gruppe',
  'field-branch': 'Bibliothek',
  'field-area': 'Bereich',
  'field-floor': 'Stockwerk',
  'field-label': 'Platznummer',
  'field-contact': 'Kontakt',
  'field-reason': 'Grund',
  'field-message': 'Nachricht',
  'field-people': 'Personen',
  'field-guests': 'Gäste',
  'field-title': 'Titel',
  'field-wishes': 'Wünsche',
  'field-first_day': 'Erster Tag',
  'field-last_day': 'Letzter Tag',
  'field-start_time': 'Beginn',
  'field-end_time': 'Ende',
};
