/* The disputed issues of a case: what the plaintiff states, and each defendant's position on it. */
#pragma once
#include "app/court/answer/statement_of_defence.h"
#include "app/court/party/case_with_defendants.h"

/* The topics of a loan dispute. Each row of the complaint's standard form belongs to one topic (see
 * struct answerable_complaint_row). */
enum loan_dispute_topic {
    TOPIC_CONTRACT = 1,
    TOPIC_DRAWDOWN,
    TOPIC_TERM,
    TOPIC_RATE,
    TOPIC_REPAYMENT,
    TOPIC_SUM,
    TOPIC_GUARANTEE,
    TOPIC_COSTS,
};
enum disputed_issue_kind {
    ISSUE_TOPIC,         /* a topic of the dispute; issue.number is an enum loan_dispute_topic */
    ISSUE_EVIDENCE_ITEM, /* an item of the plaintiff's evidence; issue.number is the item's number
                          */
    ISSUE_LIABILITY, /* a defendant's liability; issue.number is his position among the parties */
};
enum { ISSUE_KEY_SIZE = 32, ISSUE_TITLE_SIZE = 64 };

/* An issue on which a judge can make a finding: a standard topic such as the interest rate, an item
 * of evidence, or a defendant's liability. */
struct disputed_issue {
    enum disputed_issue_kind kind;
    int                      number;
    /* Identifies the issue, such as "topic-5", "item-3" or "party-4" */
    char                     key[ISSUE_KEY_SIZE];
    char         title[ISSUE_TITLE_SIZE]; /* the issue's title; contains no person's name */
    const char  *name;                    /* the name of the item of evidence or of the defendant */
    const char  *purpose;                 /* what the evidence item is meant to prove */
    /* The rows of the standard complaint form that concern this issue, such as the row on the
     * interest rate. Each is an index into `defence_rows`. */
    int          rows[DEFENCE_ROWS];
    size_t       rows_n;
    /* For a dispute topic: the numbers of the evidence items that the complaint cites for it, each
     * followed by a comma. */
    struct bytes cited_evidence;
};
bool issue_is_about_dispute_topic(const struct disputed_issue *issue,
                                  enum loan_dispute_topic      topic);
/* Whether this item of the plaintiff's evidence bears on the issue, judging by its name. */
bool issue_cites_evidence_item(const struct disputed_issue *issue, int64_t evidence_number);

struct case_dispute {
    struct case_with_defendants  court_case;
    /* Each defendant's answer, in the order of the case's defendants; {0}: none yet. */
    struct statement_of_defence *answers;
    /* The disputed issues: first the standard topics such as the interest rate, then the items of
     * evidence, then each defendant's liability. */
    struct disputed_issue       *issues;
    size_t                       issues_n;
    /* The plaintiff's statement in each row of the complaint; may be NULL. */
    const char                  *plaintiff_statements[DEFENCE_ROWS];
    struct memory_pool           pool;
    struct buf                   cited_evidence[TOPIC_COSTS + 1];
    int64_t amended_ms; /* when an amendment last changed the complaint; 0: never */
};
/* Loads the case, its defendants' answers and its list of issues. The caller has checked that the
 * user `d` may access this suit. */
enum gz_err dispute_load(struct case_dispute *c, const struct court_staff_context *d,
                         int64_t suit_id);
void        dispute_fini(struct case_dispute *c); /* Frees its contents. Use with DEFER. */

/* Whether the defendant is still a party. */
bool dispute_defendant_is_still_party(const struct case_dispute *c, const struct case_defendant *d);
const struct statement_of_defence *dispute_defendant_answer(const struct case_dispute   *c,
                                                            const struct case_defendant *d);

/* Whether the complaint was amended after the defendant answered it. */
bool                dispute_answer_predates_amendment(const struct case_dispute   *c,
                                                      const struct case_defendant *d);
/* Returns whether the defendant agrees with the issue, objects or is silent. To agree on a topic
 * such as the interest rate, he must admit every allegation about it, in person or through an agent
 * with special powers. */
enum defence_stance dispute_defendant_stance(const struct case_dispute   *c,
                                             const struct disputed_issue *issue,
                                             const struct case_defendant *d);
/* Whether the defendant's admissions count. The answer must be his own or that of an agent with
 * special powers, and the complaint must not have been amended since. */
bool dispute_admissions_are_binding(const struct case_dispute *c, const struct case_defendant *d);
/* An issue is disputed if one defendant objects, and agreed only if all agree. A defendant who was
 * not served, or has not answered, is silent. */
enum defence_stance dispute_combined_defendants_stance(const struct case_dispute   *c,
                                                       const struct disputed_issue *issue);
