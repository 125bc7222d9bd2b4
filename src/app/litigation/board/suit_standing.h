/* How far a suit is at its court, read from all that was filed of it and from what the court has
 * said last. */
#pragma once
#include <jansson.h>

#include "app/litigation/board/row_motion.h"
#include "app/litigation/suit/loaded_suit.h"
#include "base/date.h"
#include "base/money.h"
#include "litigation/case/case_stage.h"

struct suit_standing {
    bool                       is_filed; /* else nothing below says anything */
    struct case_progress       progress;
    int64_t                    handed_in_s; /* when the suit was last sent; 0: not yet */
    char                       batch[FILING_BATCH_MAX + 1];
    struct hash                papers; /* SM3 of the suit whose papers went there last */
    const char                *ruling; /* the words for an end that staff have entered; else NULL */
    bool                       has_new_seal;   /* it wants new papers, and one was sealed since */
    bool                       is_withdrawing; /* a request to withdraw it is under way or there */
    const struct court_status *status;         /* the court's newest on the suit; never NULL */
    struct money               fee;            /* of it, what is not paid */
    const char            *fee_sent;   /* the words of fee_sent_words, from the overview; or NULL */
    uint32_t               told;       /* 1 << enum filing_task: what waits for a person */
    int64_t                told_ms;    /* since when; 0: nothing does */
    struct date            change_due; /* of FILING_TASK_CHANGED, as the next */
    int64_t                reason_by;  /* whose reason waits for a reviewer; 0: none does */
    /* Since when a motion waits for a reviewer, and one for its officer; 0: none does. */
    int64_t                motion_review_ms, motion_work_ms;
    struct motion_progress motions;
};
/* *out borrows from the filings. It needs the statuses of these kinds only. */
enum { STANDING_KINDS = 1u << FILING_OF_SUIT | 1u << FILING_OF_WITHDRAWAL };
enum gz_err suit_standing_of(struct db *db, const struct suit_filings *filings,
                             struct suit_standing *out);
enum gz_err suit_standing_read(struct loaded_suit *s, struct suit_standing *out);
/* A ruling that came on paper has ended the suit, and a voucher has paid its fee, whatever the
 * court's platform still says. brief: its overview, with what entered_end.h sets; s borrows it. */
void        suit_standing_take_entered(struct suit_standing *s, const json_t *brief);
/* Does the court wait for mended papers? */
bool        suit_wants_new_papers(const struct suit_standing *s);
/* What was approved, with its seals, is not what the court was given. */
bool        suit_has_new_papers(const struct suit *s, const struct suit_standing *at);
/* The same, where a seal alone is not all that is new to a court that has asked for more. */
bool        suit_has_answering_papers(const struct suit *s, const struct suit_standing *at);
/* Its papers may still be approved, or handed in. */
bool        suit_has_papers_in_hand(const struct suit *s, const struct suit_standing *at);
