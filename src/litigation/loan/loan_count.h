/* A loan while it is counted, and the steps of that, in their order. For this folder alone. All
 * memory is the arena's; GZ_MEMORY means that it is full. Pure. */
#pragma once
#include "litigation/fen.h"
#include "litigation/loan/loan.h"

struct loan_entries {
    size_t              n;
    struct loan_entry **list; /* by day, then as recorded */
};
struct loan_rate_change {
    const struct loan_entry *entry;
    int32_t                  from;
};
struct loan_told;
struct loan_count {
    const struct loan_question *question;
    int32_t                     day;
    struct arena               *arena;
    struct buf                 *scratch;
    const char                 *too_large; /* why, of GZ_LIMIT */
    struct loan_entry          *entries;
    struct loan_entries         of[LOAN_KINDS]; /* that can be read */

    struct loan_entry        contract;     /* in force; its record is NULL where there is none */
    int64_t                  penalty_upon; /* the rate in the record that has its penalty rate */
    size_t                   changes_n, put_off_n;
    struct loan_rate_change *changes;
    int32_t                 *put_off; /* ends of its term that an agreement has put off */
    int32_t                  bankruptcy_on;

    size_t            notes_n;
    struct loan_note *notes;
    bool              is_undecided; /* a note is in default, and makes no claim */

    size_t            told_n;
    struct loan_told *told;
    bool              is_full; /* a finding or a text had no room */
};

/* --- loan_finding.c. Of one code and note, the first fill counts, and all records. ------------ */
struct loan_telling {
    const struct loan_note  *note;
    const struct loan_entry *record;
    struct bytes             fill[LOAN_FILLS_MAX];
};
#define LOAN_TELL(c, code, ...)                                                                    \
    loan_tell((c), FINDING_LOAN_##code, &(struct loan_telling){__VA_ARGS__})
void         loan_tell(struct loan_count *c, enum finding code, const struct loan_telling *what);
enum gz_err  loan_list_findings(struct loan_count *c, struct loan_answer *out);
/* What stands in the scratch, after this outcome of writing it; the scratch is empty then. */
struct bytes loan_keep_scratch(struct loan_count *c, enum gz_err written);
struct bytes loan_yuan_words(struct loan_count *c, int64_t amount);
struct bytes loan_day_words(struct loan_count *c, int32_t day);

/* --- the whole loan --------------------------------------------------------------------------- */
/* Runs steps upon a new count, and again with more memory as long as that is too little. */
typedef enum gz_err (*loan_count_steps)(struct loan_count *c, void *out);
enum gz_err loan_count_run(const struct loan_question *q, struct buf *memory,
                           loan_count_steps steps, void *out, const char **why);
enum gz_err loan_read_entries(struct loan_count *c);
enum gz_err loan_read_contract(struct loan_count *c);
/* Does the notice or status name the borrower, or nobody? A name that he shares with another party
 * needs his number beside it. */
bool        loan_names_borrower(struct loan_count *c, const struct loan_entry *e);
enum gz_err loan_find_notes(struct loan_count *c, size_t max); /* GZ_LIMIT: there are more */
void        loan_join_records(struct loan_count *c);
/* Does it count, for this note or for all? */
bool        loan_entry_is_about(const struct loan_entry *e, const struct loan_note *n);
enum gz_err loan_entries_about(struct loan_count *c, enum loan_kind kind, const struct loan_note *n,
                               struct loan_entries *out);
struct bytes loan_fold(struct loan_count *c, struct bytes number);
void         loan_read_statuses(struct loan_count *c);

/* --- each note -------------------------------------------------------------------------------- */
enum gz_err note_read_payments(struct loan_count *c, struct loan_note *n);
enum gz_err note_read_plans(struct loan_count *c, struct loan_note *n);
enum gz_err note_count_interest(struct loan_count *c, struct loan_note *n);
/* What the days from…to bear upon base at these rates, rounded, in a year of so many days. */
int64_t note_bear(const struct history *base, const struct history *rates, int32_t from, int32_t to,
                  int year_days);

/* How a note stands at the end of a day. */
struct note_arrears {
    int32_t since;               /* more than little has lacked from then on; else LOAN_NEVER */
    int64_t principal, interest; /* that lack */
    int64_t interest_repaid;     /* since the last settled day, with what was too much then */
};
void                note_find_default(struct loan_count *c, struct loan_note *n);
struct note_arrears note_arrears_on(const struct loan_note *n, int32_t called_on, int32_t day);
/* The first day after today on which it may be in default; LOAN_NEVER: none. */
int32_t             note_next_look(struct loan_count *c, const struct loan_note *n);

/* Fills asked, claimed and is_sued. */
enum gz_err  note_make_claim(struct loan_count *c, struct loan_note *n);
/* Of a note that is sued upon, counted until this day instead. */
enum gz_err  note_claim_until(struct loan_count *c, const struct loan_note *n, int32_t cutoff,
                              struct loan_sums *out);
/* The recorded way of repaying: the drawdown's, else the contract's. */
struct bytes note_recorded_method(const struct loan_count *c, const struct loan_note *n);
enum gz_err  note_find_box(struct loan_count *c, struct loan_note *n);
enum gz_err  note_compare_books(struct loan_count *c, struct loan_note *n);
/* What says that a note which is sued upon may lack records. */
void         note_tell_doubts(struct loan_count *c, const struct loan_note *n);
