/* A suit as the lists hold it in memory: its rows as text, and what the page of today counts of it.
 * It is made of three parts that change by themselves: its head, its overview, and its filings. */
#pragma once
#include <jansson.h>

#include "app/litigation/board/row_motion.h"
#include "app/litigation/board/suit_stage.h"
#include "litigation/case/case_stage.h"
#include "litigation/day_task.h"
#include "store/litigation/filing.h"
#include "store/litigation/suit.h"
#include "store/people/loan_branch.h"

/* What has happened at a court, by its codes. */
#define CASE_NEWS(X)                                                                               \
    X(ACCEPTED, "accepted", "法院登记立案")                                                        \
    X(SUPPLEMENT_DUE, "supplement_due", "法院要求补正")                                            \
    X(RETURNED, "returned", "法院退回")                                                            \
    X(REFUSED, "refused", "裁定不予受理")                                                          \
    X(FEE_PAID, "fee_paid", "诉讼费到账")                                                          \
    X(SERVED, "served", "送达被告")                                                                \
    X(HEARING, "hearing", "排定开庭")                                                              \
    X(CONCLUDED, "concluded", "结案")

enum case_news {
#define CASE_NEWS_ENUM(constant, code, words) CASE_NEWS_##constant,
    CASE_NEWS(CASE_NEWS_ENUM)
#undef CASE_NEWS_ENUM
        CASE_NEWS_N
};
extern const char *const case_news_codes[CASE_NEWS_N];

/* What follows from all three. */
struct kept_case {
    bool            is_counted; /* false: given up before a court had it, or it cannot be read */
    struct day_case day;        /* but for is_own, has_reason and last days */
    int64_t         reason_by;  /* as of its standing; this and the following where it is filed */
    struct case_progress   progress;
    int64_t                handed_in_s;
    int64_t                news_s[CASE_NEWS_N]; /* when each happened last; 0: never */
    bool                   is_at_court;         /* a court has reported on it */
    struct stage_filing    filing;
    struct motion_progress motions;
    char                   batch[FILING_BATCH_MAX + 1];
};

/* Of a draft, as its overview has it. */
struct kept_review {
    uint64_t    version; /* 0: the overview is not that of a draft */
    unsigned    marks;   /* enum review_mark */
    struct date ends;    /* the first of its rights; year 0: not known */
};

/* Texts are JSON, the caller's to read and ours to wipe. {0}: nothing is known yet. */
struct kept_suit {
    struct suit_head head;                     /* without drafter */
    char    reference[SUIT_REFERENCE_MAX + 1]; /* written once, for the tasks that borrow it */
    char   *state; /* the members that its row in the list of suits has of the head */
    char   *brief; /* and those of its overview; NULL: there is nothing to list */
    bool    is_changed, lacks_facts;
    json_t *court, *borrower, *drafter; /* their names; NULL: none */
    struct known_sum          claimed;
    int64_t                   loan_id;
    const struct loan_branch *lent_by;
    struct kept_review        review;
    struct kept_case          now;
    char       *row;      /* members as of case_row.h; NULL: it is neither filed nor approved */
    const char *progress; /* the member after a comma, static; "": its stage is not known yet */
    uint64_t    stamp;    /* of the board, when row, progress or batch changed last */
};
void        kept_suit_fini(struct kept_suit *s);
enum gz_err kept_suit_set_head(struct kept_suit *s, const struct suit_head *head);
/* overview: its row, which is changed; NULL: there is none. */
enum gz_err kept_suit_set_brief(struct kept_suit *s, json_t *overview);
/* After either, and when its filings or the rules (case_row.h) have changed: makes now and row.
 * *differs: the page of batches would show it otherwise than before. */
enum gz_err kept_suit_renew(struct kept_suit *s, struct db *db, const json_t *rules, bool *differs);
/* After that, and when the facts of its loan's history have changed; NULL: the history does not
 * know the suit. Returns whether its stage has changed. */
bool        kept_suit_set_progress(struct kept_suit *s, const struct case_bank_facts *facts,
                                   struct date day);
/* Its overview again; a new reference. NULL: there is none, or no memory. */
json_t     *kept_suit_brief(const struct kept_suit *s);

/* The members of an object as text, without the braces, so that rows are joined without jansson.
 * NULL: no memory. */
char *json_members_text(const json_t *object);
void  json_members_free(char **text); /* for DEFER: wipes */
