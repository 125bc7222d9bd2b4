/* The course of a loan up to a day: its events in their order, and where they leave each note, suit
 * and guarantor. The rows are counted from it. For this folder alone. Pure. */
#pragma once
#include "litigation/deadline/deadline_input.h"

struct course_note {
    uint32_t name;
    bool     is_named; /* by a lent, missed or settled: else it is no note of the loan */
    bool     is_settled;
    int32_t  missed;   /* NO_DAY: it is not in default */
    int32_t  maturity; /* of the last lent or extended */
    int32_t  called;   /* early, after that event */
};

enum suit_standing { SUIT_IS_UNFILED, SUIT_IS_ALIVE, SUIT_IS_ENDED, SUIT_IS_JUDGED };
struct course_suit {
    const struct past_event *first, *filed; /* all its events are linked from the first */
    const struct past_event *in_force;
    enum suit_standing       standing;
    enum event_choice        way;
    int32_t                  fee_paid; /* for the first time */
};

/* What one name stands for. */
struct course_name {
    struct course_note       note;
    struct course_suit       suit;
    const struct past_event *guarantee; /* his last; NULL: a borrower */
    bool                     is_mortgaged;
};

/* A row before its state and level are known. */
struct counted_row {
    enum deadline_code code;
    enum deadline_who  who;
    uint32_t           note, party, suit, thing;
    int32_t            from, last, latest;
    bool               is_held;
    struct bytes       time;
};

struct course {
    struct arena          *arena;
    struct period_calendar calendar;
    int32_t                day;
    uint32_t               bank;
    struct past_event     *events; /* what has happened, with in_force; a suit is filed once */
    size_t                 events_n;
    struct course_name    *named; /* by the numbers of the names */
    size_t                 names_n;
    struct name_set        notes, defaulted, guarantors, things;
    struct name_set        suits; /* those that were filed, in that order and so not sorted */
    struct counted_row    *rows;  /* with room for all that there can be */
    size_t                 rows_n, rows_max;
};
/* Sorts the input's events. GZ_LIMIT: beyond DEADLINE_LOOKS_MAX. GZ_MEMORY: the arena is full. */
enum gz_err course_init(struct course *c, struct deadline_input *in, struct arena *arena);
void        course_add_row(struct course *c, struct counted_row row);

static inline const struct course_suit *course_suit(const struct course *c, uint32_t name)
{
    return &c->named[name].suit;
}
/* Also where no party is named. */
static inline bool course_is_borrower(const struct course *c, uint32_t party)
{
    return c->named[party].guarantee == NULL;
}
static inline bool course_suit_covers(const struct course_suit *s, uint32_t note)
{
    return s->filed != NULL &&
           (s->filed->notes.names == NULL || name_set_has(s->filed->notes, note));
}

/* course_suit.c */
struct suit_naming {
    int32_t since; /* when the suit first named him; NO_DAY: never */
    bool    is_named;
};
struct suit_naming course_suit_naming(const struct course_suit *s, uint32_t party);
/* The newest statement counts, also for periods that began before it. */
enum domicile      course_suit_domicile(const struct course_suit *s, uint32_t party);
/* Of a suit that was filed: the event that its judgment is in force. Its day is NO_DAY where none
 * can be told, and may lie ahead. */
struct past_event  course_suit_in_force(const struct course *c, const struct course_suit *s);

/* Each adds its rows. GZ_MEMORY: the arena is full. */
void        duty_rows_add(struct course *c);
enum gz_err right_rows_add(struct course *c);
enum gz_err guarantor_rows_add(struct course *c);
