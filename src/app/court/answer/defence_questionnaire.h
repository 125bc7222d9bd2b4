/* The plain-language questions through which a defendant answers the complaint. Their wording, and
 * the complaint rows that each covers, are in data/forms/defence-questions.txt. */
#pragma once
#include "app/court/answer/statement_of_defence.h"
#include "app/court/defendant_details_in_complaint.h"

enum { DEFENCE_QUESTIONS_MAX = DEFENCE_ROWS + 3 };

/* What a question in the defendant's questionnaire is about. No question is about both a fact and a
 * claim. */
enum defence_question_subject {
    QUESTION_FACT,
    QUESTION_CLAIM,
    /* Whether the defendant received the notice that accelerated the loan. The complaint form has
     * no row for this. */
    QUESTION_NOTICE,
    QUESTION_OTHER, /* whether the defendant raises further defences */
    QUESTION_MEDIATION,
};
struct defence_question {
    /* A fixed ID of the question in the questionnaire; not its position in the list */
    int                           number;
    enum defence_question_subject subject;
    const char                   *text;
    /* the bank's general statement on this question, not tied to a row of the complaint; may be
     * "" */
    const char                   *bank_statement;
    /* All of the bank's allegations that this question asks the defendant about, one per line. */
    const char                   *full_bank_statement;
    /* the complaint's rows that the question covers, as indices in defence_rows */
    int                           rows[DEFENCE_ROWS];
    size_t                        rows_n;
};
struct defence_questionnaire {
    const char             *jurisdiction_statement; /* the bank's statement on jurisdiction */
    struct defence_question list[DEFENCE_QUESTIONS_MAX];
    size_t                  n;
    /* the bank's statement for each row; NULL if the row does not occur in the suit */
    const char             *bank_statements[DEFENCE_ROWS];
    struct memory_pool      pool;
};
void defence_questionnaire_fini(struct defence_questionnaire *q);

/* Builds a defendant's questionnaire into *out, which starts as {0}. `addressee` is 您 ("you") or
 * the defendant's name. Questions about allegations that this complaint does not make are left
 * out. */
enum gz_err defence_questionnaire_build(const struct filed_suit_defendant_view *s,
                                        const char *addressee, struct defence_questionnaire *out);
/* Returns a new response body for GET /party/api/suit/questions. NULL: out of memory. */
json_t     *defence_questionnaire_json(const struct defence_questionnaire *q);
/* Fills `rows` with the indices of the complaint's rows on one topic of the dispute (enum
 * loan_dispute_topic), in the questionnaire's order. Returns how many there are. */
size_t      defence_list_complaint_rows_on_topic(const struct defence_questionnaire *q, int topic,
                                                 int rows[DEFENCE_ROWS]);
/* Returns the plaintiff's claims that the defendant's `answer` concedes, as a new array of {"row",
 * "what", "bank"}: each claim's row key, label and the bank's statement. */
json_t *defence_conceded_claims_json(const struct defence_questionnaire *q, const json_t *answer);
