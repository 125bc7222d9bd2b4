/* The everyday questions through which a defendant answers the complaint. Their words, and the rows
 * that each one covers, are in data/forms/defence-questions.txt. */
#pragma once
#include "app/court/answer/defence.h"
#include "app/court/answer/filed_suit.h"

enum { DEFENCE_QUESTIONS_MAX = DEFENCE_ROWS + 3 };

/* No question is about both a fact and a claim. */
enum question_subject {
    QUESTION_FACT,
    QUESTION_CLAIM,
    QUESTION_NOTICE, /* whether the acceleration notice arrived; it has no row */
    QUESTION_OTHER,  /* further defences */
    QUESTION_MEDIATION,
};
struct defence_question {
    int                   number; /* it names the question, and is not its position */
    enum question_subject subject;
    const char           *asks;
    const char           *bank;               /* what the bank says outside any row, or "" */
    const char           *claim;              /* `bank` and what it says in each row, a line each */
    int                   rows[DEFENCE_ROWS]; /* indices in defence_rows */
    size_t                rows_n;
};
struct defence_questions {
    const char             *jurisdiction; /* what the bank says about it */
    struct defence_question list[DEFENCE_QUESTIONS_MAX];
    size_t                  n;
    const char             *bank[DEFENCE_ROWS]; /* by row; NULL: it does not occur in the suit */
    struct pool             pool;
};
void defence_questions_fini(struct defence_questions *q); /* for DEFER */

/* *out starts as {0}. who: what the questions call the defendant, 您 or his name. A question about
 * facts or claims is left out if none of its rows occurs in the suit. */
enum gz_err defence_questions_read(const struct filed_suit *s, const char *who,
                                   struct defence_questions *out);
/* A new answer of GET /party/api/suit/questions. NULL: out of memory. */
json_t     *defence_questions_json(const struct defence_questions *q);
/* Lists the suit's rows of one topic in the order of asking, and returns how many they are. */
size_t  defence_topic_rows(const struct defence_questions *q, int topic, int rows[DEFENCE_ROWS]);
/* A new list of {"row", "what", "bank"}: the claims that an answer in JSON concedes. */
json_t *defence_concessions_json(const struct defence_questions *q, const json_t *answer);
