/* A loan's history up to a given day: its events in order, and the resulting state of each loan
 * note, suit and guarantor. Deadlines are calculated from it. Notes, parties, suits and assets have
 * numeric ids (past_loan_event.h). Private to this folder. Pure. */
#pragma once
#include "litigation/deadline/deadline_input.h"

struct timeline_loan_note {
    uint32_t id;
    /* True if a drawdown, default or payoff event names this loan note. Only then does the note
     * count as part of the loan. */
    bool     belongs_to_loan;
    bool     is_settled;
    int32_t  defaulted_on; /* the day of default; NO_DAY: the note is not in default */
    int32_t  maturity;     /* the maturity date that the latest drawdown or extension set */
    /* The day of an acceleration since the latest drawdown or extension; otherwise NO_DAY. */
    int32_t  accelerated_on;
};

enum suit_phase { SUIT_IS_UNFILED, SUIT_IS_PENDING, SUIT_IS_ENDED, SUIT_IS_JUDGED };
struct timeline_suit {
    /* The head of the linked list of the suit's events, and the event of its filing. */
    const struct past_event              *first_event, *filed;
    const struct past_event              *in_force;
    enum suit_phase                       phase;
    enum loan_event_multiple_choice_value procedure;
    int32_t                               fee_paid_on; /* the day on which the fee was first paid */
};

/* The state of a loan note, suit, party or asset that the loan's events refer to by id. */
struct state_of_note_suit_party_or_asset {
    struct timeline_loan_note note;
    struct timeline_suit      suit;
    /* The party's latest guarantee event; NULL if the party is a borrower. */
    const struct past_event  *guarantee;
    bool                      is_mortgaged;
};

/* One calculated deadline of a loan, before it is compared with today's date to find whether it has
 * expired and how urgent it is. */
struct unevaluated_deadline {
    enum deadline_code  code;
    enum deadline_owner owner;
    uint32_t            note, party, suit, asset;
    int32_t             from, safe_end, latest_end;
    bool                is_suspended_by_suit;
    struct bytes        hearing_time;
};

struct loan_timeline {
    struct arena                             *arena;
    struct period_calendar                    calendar;
    int32_t                                   day;
    uint32_t                                  bank;
    /* The loan's events up to the calculation day. A suit's repeated filings are left out, and an
     * event is added for each judgment that has taken effect. */
    struct past_event                        *events;
    size_t                                    events_n;
    /* The state of each loan note, suit, party and asset, indexed by its id. */
    struct state_of_note_suit_party_or_asset *entities;
    size_t                                    names_n;
    struct entity_id_set                      notes, defaulted_notes, guarantors, assets;
    /* The ids of the filed suits. Unlike other sets of this type, it is in filing order, not
     * sorted. */
    struct entity_id_set                      suits;
    /* The deadlines found so far, in an array that is allocated for the largest possible number. */
    struct unevaluated_deadline              *rows;
    size_t                                    rows_n, rows_max;
};
/* Builds a loan's history from the input, and sorts the input's events in place. GZ_LIMIT: the loan
 * is too large to calculate (DEADLINE_WORK_MAX). GZ_MEMORY: the arena is full. */
enum gz_err timeline_init(struct loan_timeline *c, struct deadline_input *in, struct arena *arena);
void        timeline_add_deadline(struct loan_timeline *c, struct unevaluated_deadline row);

static inline const struct timeline_suit *timeline_suit_by_id(const struct loan_timeline *c,
                                                              uint32_t                    suit_id)
{
    return &c->entities[suit_id].suit;
}
/* Whether the party is a borrower and not a guarantor. Also true for party 0, since an event
 * without a party concerns the borrower. */
static inline bool timeline_party_is_borrower(const struct loan_timeline *c, uint32_t party)
{
    return c->entities[party].guarantee == NULL;
}
static inline bool timeline_suit_covers_note(const struct timeline_suit *s, uint32_t note)
{
    return s->filed != NULL &&
           (s->filed->notes.ids == NULL || entity_id_set_has(s->filed->notes, note));
}

/* Whether a party is a defendant in a suit, and since when. */
struct party_defendant_status {
    int32_t since; /* when the suit first named the party; NO_DAY: never */
    bool    is_defendant;
};
struct party_defendant_status defendant_status_of_party_in_suit(const struct timeline_suit *s,
                                                                uint32_t                    party);
/* Returns whether the party is domiciled in the mainland or abroad. The newest event on the
 * domicile applies, also to periods that began before that event. */
enum domicile     domicile_of_party_in_suit(const struct timeline_suit *s, uint32_t party);
/* Creates the event "the judgment takes effect" for a filed suit. Its day may be in the future, and
 * is NO_DAY if it cannot be determined yet. */
struct past_event make_event_for_judgment_taking_effect(const struct loan_timeline *c,
                                                        const struct timeline_suit *s);

/* Each of these functions appends one group of deadlines to c->rows: procedural duties, rights
 * against borrowers and collateral, or rights against guarantors. GZ_MEMORY: the arena is full. */
void        procedural_deadlines_add(struct loan_timeline *c);
enum gz_err lender_right_deadlines_add(struct loan_timeline *c);
enum gz_err guarantor_deadlines_add(struct loan_timeline *c);
