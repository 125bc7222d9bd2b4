/* Reads a court's case number, such as （2026）鲁9902民初12号, in any spelling. Under
 * 法〔2015〕137号 a number has one year, court, type and serial. The pages have the same reader in
 * web/src/common/case-number.ts, and tests/vectors/case-numbers.jsonl tests both. Pure. */
#pragma once
#include "base/bytes.h"

enum { CASE_NUMBER_SIZE = 128 };
enum case_type {
    CASE_TYPE_OTHER,
    CASE_TYPE_TRIAL,       /* 民初 */
    CASE_TYPE_APPEAL,      /* 民终 */
    CASE_TYPE_ENFORCEMENT, /* 执 */
    CASE_TYPE_RESUMPTION,  /* 执恢 */
    CASE_TYPE_FREEZE,      /* 执保, 财保 */
};
struct case_number {
    bool           is_known;   /* If it is false, all members are zero. */
    bool           is_several; /* a range or a list */
    int            year;
    enum case_type type;
    char           court[CASE_NUMBER_SIZE];   /* 鲁9902, or "" if the writer has left it out */
    char           code[CASE_NUMBER_SIZE];    /* 民初 */
    char           serial[CASE_NUMBER_SIZE];  /* without leading zeros; 810-812 for a range */
    char           printed[CASE_NUMBER_SIZE]; /* as courts print it, without a suffix like 之一 */
};

/* The whole text must be a number. Its brackets and 号 may be missing. */
struct case_number case_number_read(struct bytes text);
/* Returns the first number in a running text, from its opening bracket to 号, or the text's
 * empty end. It is shorter than CASE_NUMBER_SIZE. */
struct bytes       case_number_find(struct bytes text);
/* Whether a running text cites this number, or any number of this type. */
bool               case_number_is_cited(const char *number, const char *text);
bool               case_number_type_is_cited(enum case_type type, const char *text);

/* Staff may insist on a text that is no number, such as 执保12号. These three also take such a text
 * by what it has. */
enum case_type case_number_type(const char *text);
bool           case_number_is_same(const char *a, const char *b);
/* All spellings of a number have one key. The bank stores hashes of keys, so their form must stay.
 */
struct case_number_key {
    char text[CASE_NUMBER_SIZE];
};
struct case_number_key case_number_key(struct bytes text);
