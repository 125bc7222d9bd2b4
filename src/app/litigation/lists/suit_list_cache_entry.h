/* One suit in the cache behind the list pages and the to-do page. The entry is built from the
 * suit's database row, its stored summary and its filings. */
#pragma once
#include <jansson.h>

#include "app/litigation/lists/motions_that_meet_deadlines.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/suit/suit_officer_history.h"
#include "litigation/case/filed_suit_progress.h"
#include "litigation/daily_todo_list.h"
#include "store/litigation/filing.h"
#include "store/litigation/suit_table.h"
#include "store/people/loan_branch.h"

/* The court events that the lists track: constant, docket code and label. */
#define CASE_NEWS(X)                                                                               \
    X(ACCEPTED, "accepted", "法院登记立案")                                                        \
    X(SUPPLEMENT_DUE, "supplement_due", "法院要求补正")                                            \
    X(RETURNED, "returned", "法院退回")                                                            \
    X(REFUSED, "refused", "裁定不予受理")                                                          \
    X(FEE_PAID, "fee_paid", "诉讼费到账")                                                          \
    X(SERVED, "served", "送达被告")                                                                \
    X(HEARING, "hearing", "排定开庭")                                                              \
    X(CONCLUDED, "concluded", "结案")

enum notable_court_event {
#define CASE_NEWS_ENUM(constant, code, words) CASE_NEWS_##constant,
    CASE_NEWS(CASE_NEWS_ENUM)
#undef CASE_NEWS_ENUM
        CASE_NEWS_N
};
extern const char *const notable_court_event_codes[CASE_NEWS_N];

/* The state derived from a cached suit's database row, summary and filings together. */
struct cached_suit_state {
    /* False if the suit is unreadable, or was abandoned before any court received it */
    bool                       is_included_in_lists;
    /* The input for deriving the suit's to-do items, without the deadlines and without anything
     * that depends on the current user. */
    struct suit_todo_input     task_facts;
    /* The user whose request to continue the suit despite changed loan records awaits a reviewer,
     * or 0. The fields from here on apply only to a filed suit. */
    int64_t                    continue_requested_by;
    enum suit_route            route;
    struct filed_suit_progress progress;
    int64_t                    submitted_s;
    /* For each kind of court event, the Unix time of its last occurrence; 0: never. */
    int64_t                    last_event_s[CASE_NEWS_N];
    bool                       is_at_court; /* a court has reported a status for the suit */
    bool waits_for_bank;                    /* the suit is listed, and the bank has to act next */
    struct filing_steps_not_yet_in_docket filing;
    struct latest_motion_states           motions;
    char                                  batch[FILING_BATCH_MAX + 1];
};

/* The data for reviewing a draft suit, taken from the suit's list summary. */
struct cached_data_for_reviewing_draft {
    uint64_t    version; /* The version of the draft to review; 0 if the suit is not a draft. */
    unsigned    review_reasons;  /* a bit mask of the reasons why a reviewer must examine this draft
                                    closely */
    struct date first_expiry_on; /* first limitation or guarantee deadline; year 0: unknown */
};

/* One suit in the list cache; {0} is an empty one. Its strings hold ready-made pieces of JSON for
 * list pages. Callers may read them until cached_suit_fini wipes them. */
struct cached_suit {
    /* The suit's basic database fields, without the drafter's and the officer's names. */
    struct suit_metadata   metadata;
    /* Set once and never changed, because to-do items keep pointers to this buffer. */
    char                   reference[SUIT_REFERENCE_MAX + 1];
    /* The JSON fields for the suit list that come from the database row, such as state and
     * officer. */
    char                  *state_json;
    /* The suit's summary as JSON fields for its row in the suit list; NULL if the suit is not
     * listed. */
    char                  *overview_json;
    bool                   is_changed, lacks_facts;
    json_t                *court, *borrower, *officer; /* the names as JSON strings; NULL: none */
    struct optional_amount claimed;
    int64_t                loan_id;
    const struct loan_branch              *lent_by;
    struct cached_data_for_reviewing_draft review;
    struct cached_suit_state               derived;
    /* The JSON fields of the suit's row on the page of filings. NULL: the suit is neither filed nor
     * approved. */
    char                                  *filings_row_json;
    /* A static JSON fragment with the suit's stage, of the form ,"progress":{...}. It is "" while
     * the stage is unknown. */
    const char                            *progress;
    enum suit_stage                        stage;
    /* The value of the cache's change counter when this suit last changed. */
    uint64_t                               last_change_count;
};
void        cached_suit_fini(struct cached_suit *s);
enum gz_err cached_suit_set_metadata(struct cached_suit *s, const struct suit_metadata *metadata);
/* Caches `overview`, the suit's summary for list pages, which may be NULL. Removes the fields
 * "lacks_facts" and "review" from `overview` and keeps their values in *s. */
enum gz_err cached_suit_set_list_summary(struct cached_suit *s, json_t *overview);
/* Rebuilds the cached suit's derived state and its row for the page of filings. Call this after
 * cached_suit_set_metadata or cached_suit_set_list_summary, and when the suit's filings or the
 * courts' rules have changed. *has_changed is set if the row has changed. */
enum gz_err cached_suit_rebuild(struct cached_suit *s, struct db *db, const json_t *rules,
                                bool *has_changed);
/* Updates the suit's cached stage of litigation, and returns whether it changed. Call this after
 * cached_suit_rebuild and whenever the loan's history changes. `facts` is NULL if that history has
 * no entry for the suit. */
bool cached_suit_update_stage(struct cached_suit *s, const struct case_status_known_to_bank *facts,
                              struct date day);
/* Returns the suit's present officer, whose name is borrowed from the cached suit. */
struct suit_officer cached_suit_officer(const struct cached_suit *s);
/* Appends the suit's state and summary as the members of a JSON object. */
enum gz_err         cached_suit_write_members(const struct cached_suit *s, struct buf *out);
/* Parses the suit's cached list summary. Returns a new reference, or NULL if none or no memory. */
json_t             *cached_suit_list_summary(const struct cached_suit *s);

/* Serialises an object's fields without the braces, so that rows can be assembled by concatenation.
 * Returns NULL if memory runs out. */
char *json_dump_without_braces(const json_t *object);
void  json_text_wipe_and_free(char **text); /* Wipes and frees the text. Use with DEFER. */
