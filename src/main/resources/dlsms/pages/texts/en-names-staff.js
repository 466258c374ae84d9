/** UI strings for name retention. */
export const texts = {
  'names.title': 'Names go, figures stay',
  'names.for-ever': 'The library keeps for ever who sat where.',
  'names.kept-one': 'The library knows for one day who sat where.',
  'names.kept-many': 'The library knows for {count} days who sat where.',
  'names.how': 'Older reservations are added to totals by area, day and hour, and are then deleted. '
    + 'Old waitlist entries and the names in the log go too. Reports keep their figures, and accounts stay.',
  'names.days': 'Days with names (0: for ever)',
  'names.sure-one': 'From now on, whatever says who sat where is deleted after one day. This cannot be undone.',
  'names.sure-many': 'From now on, whatever says who sat where is deleted after {count} days. '
    + 'Older records go at once. This cannot be undone.',
  'names.delete': 'Delete old names',
  'names.said': 'The time for names is saved.',
  'report.nameless-one': 'One reservation of this period is kept without its name. '
    + 'Different people, people who stayed away and groups are left out, because they need names.',
  'report.nameless-many': '{number} reservations of this period are kept without names. They count in all figures. '
    + 'Different people, people who stayed away and groups are left out, because they need names.',
  'report.board': 'What does the library board ask for?',
  'report.board-answer': 'The seat occupancy rate was {share} ({period}).',
  'report.board-method': 'ISO 11620 defines the occupancy rate as the share of the seats provided that are in use. '
    + 'This is its mean over all open minutes, counted by check-ins instead of samples. '
    + 'For a yearly report, choose "Last year" above.',
  'report.months': 'Seat occupancy by month',
  'report.month': 'Month',
  'report.occupancy': 'Occupancy rate',
  'report.open-days': 'Days open',
  'report.whole-period': 'Whole period',
  'staff.report-MONTHS': 'Months ({format})',
};
