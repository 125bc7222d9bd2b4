/* The form for an operative part, beside its paper. Judge and officer both use it: it proposes
 * values from the paper alone, and asks about each contradicted value and each unread sentence. */
#pragma once
#include "app/form/fee_fields.h"
#include "app/form/operative_part_form.h"
#include "litigation/judged/standing_orders.h"

/* What was claimed. Its sums are never proposed, except as the split of an equal lump sum. */
struct paper_claim {
    struct awarded_sums   sums;
    int32_t               until;    /* the day to which they run; 0: unknown */
    int                   day_base; /* the contract's; 0: unknown */
    /* The contract's yearly rates in 10⁻¹²; -1: unknown, or the notes have several. Without
     * compound interest, that is 0. */
    int64_t               penalty_rate, compound_rate;
    struct liable_parties liable;       /* numbered by the form's positions */
    int64_t               highest_rate; /* of several penalty rates */
};

/* All pointers are borrowed, and all but `form` may be NULL. */
struct paper_form {
    const struct operative_part_form *form;
    /* Its defendants and collateral are those of `form`, in the same order. */
    const struct decision_reading    *reading;
    const struct paper_claim         *claim;
    bool                              has_paper;
    bool                              is_recognised; /* The text comes from a scan. */
    /* The paper has the text that the form's values print. Only a court can show this. */
    bool                              is_equal;
    /* The bank's field `fee` is only the part that is paid to the bank. */
    bool                              is_at_court;
    struct advanced_fees              advanced; /* only at the bank */
    /* The answers of an earlier operative part, with which the form starts instead. */
    const json_t                     *earlier;
    /* The answers for 与草稿相同 or 全部支持. They count only where no orders can be read. */
    const json_t                     *statement;
    const char                       *statement_label;
    const json_t                     *notes; /* sentences that stand above the fields */
    /* After a correcting ruling or a changed judgment: the papers from which `reading` was made,
     * and the answers of the part that they amend. Those fill the unread fields that are kept. */
    const struct standing_orders     *standing;
    const json_t                     *amended;
    /* Beside a scan, the form starts with a part that was only stated, so nobody types it. */
    bool                              starts_unchecked;
    /* The form's principal is less than was claimed of a loan that was still running. */
    bool                              may_leave_principal_open;
};

bool    paper_form_is_readable(const struct paper_form *f);
/* Returns the form's initial values as a new object, or NULL if out of memory. */
json_t *paper_form_propose(const struct paper_form *f);
/* Returns a new `PaperForm` for the page, once the fields are declared. With the part that was read
 * from the form, which may be incomplete, it also lists the values that need a reason. */
json_t *paper_form_json(const struct paper_form *f, const struct form *form,
                        const struct operative_part *typed);

/* Whether the person has only taken over a statement's answers, now or in an earlier part. */
bool        paper_form_is_stated(const struct paper_form *f, const json_t *request);
/* GZ_MALFORMED: the part must say how much principal it leaves open, and does not. */
enum gz_err paper_form_check_open_principal(const struct paper_form     *f,
                                            const struct operative_part *p, struct buf *why);
/* Sets p->outcome and p->further_orders, in the pool. *p was read from `request`. GZ_MALFORMED:
 * *why names each missing reason or answer, or the missing days for payment. */
enum gz_err paper_form_conclude(const struct paper_form *f, const json_t *request,
                                struct memory_pool *pool, struct operative_part *p,
                                struct buf *why);
/* Holds a stored part against a paper when nobody can be asked. The result, in the pool, has a
 * REMARK_UNEXPLAINED for each value that the paper contradicts or that the part lacks, and a
 * REMARK_UNANSWERED for each unread sentence. */
struct paper_outcome paper_form_inspect(const struct paper_form *f, const struct operative_part *p,
                                        struct memory_pool *pool);
