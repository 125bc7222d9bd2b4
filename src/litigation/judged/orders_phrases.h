/* The second step of reading orders: symbols become phrases with a meaning, in clauses and
 * sentences. The wordings are in orders_phrases.tbl. Pure. */
#pragma once
#include "litigation/judged/orders_symbols.h"

enum phrase_meaning {
    PHRASE_UNKNOWN,
    /* These need no reader. */
    PHRASE_LINK,   /* a word such as 并 or 的 */
    PHRASE_NOTICE, /* a standard sentence that repeats the law */
    PHRASE_COMMA,
    PHRASE_OPEN,
    PHRASE_CLOSE,
    PHRASE_STOP,
    /* Who pays what, and when */
    PHRASE_DEFENDANTS,
    PHRASE_PLAINTIFF,
    PHRASE_TO_PLAINTIFF,
    PHRASE_PAYS,
    PHRASE_THE_DEBT, /* 上述款项 */
    PHRASE_DAYS,
    PHRASE_AT_ONCE,
    PHRASE_NO_DAYS, /* 于本判决生效后, without a period */
    PHRASE_SUM_NAME,
    PHRASE_AMOUNT,
    PHRASE_TOTAL,
    PHRASE_AS_OF,
    PHRASE_DEDUCTED,
    PHRASE_NOT_DUE,
    /* Interest that runs on */
    PHRASE_FROM,
    PHRASE_AFTER,
    PHRASE_THEREAFTER,
    PHRASE_FROM_DEFAULT,
    PHRASE_UNTIL,
    PHRASE_UNTIL_PAID,
    PHRASE_UNTIL_EFFECT,
    PHRASE_UNTIL_DEADLINE,
    PHRASE_BASE,
    PHRASE_EARLIER_BASE,
    PHRASE_RATE,
    PHRASE_CONTRACT_RATE,
    PHRASE_PRIME_RATE,
    PHRASE_SURCHARGE,
    PHRASE_CEILING,
    PHRASE_DAY_BASE,
    PHRASE_NO_INTEREST,
    /* A settlement's terms */
    PHRASE_DUE_DAY, /* 于某日前, without an amount of its own */
    PHRASE_INSTALMENT,
    PHRASE_ALL_DUE,
    PHRASE_EACH_DUE,
    PHRASE_LATE_SUM,
    PHRASE_LATE_RATE,
    PHRASE_NO_DELAY_INTEREST,
    /* Other parties and other orders */
    PHRASE_FOR_THE_DEBT,
    PHRASE_JOINT,
    PHRASE_GENERAL,
    PHRASE_WITH_COLLATERAL,
    PHRASE_ANSWERS, /* 承担责任, which does not say how */
    PHRASE_FREED,
    PHRASE_LIMIT,
    PHRASE_COLLATERAL_FIRST,
    PHRASE_PRIORITY,
    PHRASE_COLLATERAL,
    PHRASE_OWNER_LIMIT,
    PHRASE_DISMISSES_REST,
    PHRASE_DISMISSES_AGAINST,
    PHRASE_DISMISSES_ALL,
    PHRASE_TERMINATES,
    /* The fee */
    PHRASE_FEE_NAME,
    PHRASE_HALVED,
    PHRASE_BEARS,
    PHRASE_TO_COURT,
    PHRASE_REFUND,
    PHRASE_APPEAL_RESULT,
};
enum sentence_topic { TOPIC_PAYMENT, TOPIC_SECURITY, TOPIC_FEE };

struct orders_phrase {
    enum phrase_meaning   meaning;
    struct orders_symbols symbols;
    size_t                clause, sentence; /* their indexes in the orders */
    enum sentence_topic   topic;
    bool                  is_placed; /* A reader has accounted for it. */
};
struct orders_phrases {
    struct orders_phrase *all;
    size_t                n;
};
/* The phrases cover all symbols. They are in the pool, which the caller checks. */
struct orders_phrases orders_phrases_make(struct orders_symbols symbols, struct memory_pool *pool);

/* Returns the value of the phrase's first symbol with this code, or -1. The code n is a number. */
int64_t orders_phrase_value(const struct orders_phrase *phrase, uint32_t code);
bool    orders_phrase_has(const struct orders_phrase *phrase, const uint32_t *pattern);
