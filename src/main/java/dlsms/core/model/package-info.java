/**
 * The library's model: its records (seats, accounts, reservations, loans), events, outcomes and refusals. The package
 * is pure.
 *
 * <p>Start with {@link StateRecord}, which lists the records. A command has an {@link Outcome} and causes
 * {@link LibraryEvent}s.
 *
 * <p>The subjects share one package, because the sealed types span them. Outside a named module, Java requires a sealed
 * type and its subtypes to be in the same package.
 *
 * <ul>
 *   <li>Commands and their results: {@link Actor}, {@link Outcome}, {@link Refusal}, {@link LibraryEvent},
 *       {@link Cause}
 *   <li>The state and the cluster: {@link StateRecord}, {@link Defaults}, {@link Policy}, {@link Cluster},
 *       {@link UpgradeHold}
 *   <li>Accounts: {@link User}, {@link AccountDetails}, {@link AccountFlag}, {@link AccountHistory},
 *       {@link AccountLifecycle}, {@link Profile}, {@link ProfileField}, {@link TermsOfUse}
 *   <li>Sign-in and access: {@link AccountAccess}, {@link AccountSecurity}, {@link SecondFactor},
 *       {@link EndedSessions}, {@link RevokedSessions}, {@link IssuedKey}
 *   <li>Seats: {@link Seat}, {@link SeatDetails}, {@link SeatFeature}, {@link OwnFeatures}, {@link SeatQuantity},
 *       {@link SeatText}, {@link SeatOccupancy}, {@link SeatProblem}, {@link SeatReport}
 *   <li>Seat selection: {@link SeatCriteria}, {@link SeatPreference}, {@link SeatRequirements}
 *   <li>The library, its branches and areas: {@link PlaceRecord}, {@link Scope}, {@link PlaceDetails},
 *       {@link PlaceNameField}, {@link LibraryDetail}, {@link OpeningHours}, {@link LocalPeriod}, {@link Picture},
 *       {@link PlanShape}, {@link CustomTexts}
 *   <li>Booking rules: {@link BookingRules}, {@link BookingRule}, {@link RuleTerms}, {@link RuleTextFormat},
 *       {@link PresenceRequirement}
 *   <li>Quotas and penalties: {@link QuotaPeriod}, {@link QuotaCharge}, {@link PeriodUsage}, {@link Penalties}
 *   <li>Reservations: {@link Reservation}, {@link ReservationDetails}, {@link Stay}, {@link ImportSource}
 *   <li>Rooms with guests: {@link Party}, {@link PartyRequest}, {@link Guest}, {@link GuestRemoval}
 *   <li>The waitlist: {@link WaitlistEntry}, {@link Offer}, {@link OfferResult}
 *   <li>The daily draw: {@link DailyDrawRecord}, {@link DrawEntry}, {@link DrawPriority}, {@link DrawResult}
 *   <li>Loans: {@link LoanRecord}, {@link Loan}, {@link LoanPlace}, {@link LoanKey}, {@link LoanLimits},
 *       {@link LoanUpdate}
 *   <li>Allocations: {@link Allocation}, {@link AllocationTerms}, {@link Application}, {@link DrawProgress},
 *       {@link FrozenTicketList}
 *   <li>Notices and messages: {@link PersonalNotice}, {@link Announcement}, {@link QueuedMessage},
 *       {@link MessageProgress}, {@link MessagePreferences}, {@link MessageDefaults}, {@link PushSubscription},
 *       {@link Webhook}
 *   <li>History and retention: {@link HistoryQuery}, {@link ReservationSummary}, {@link ReservationFigures},
 *       {@link DayTotals}, {@link AvailabilityChange}, {@link SeatAvailability}, {@link NameRetention},
 *       {@link NameRetentionEvent}
 * </ul>
 */
package dlsms.core.model;
