/* A complaint that declares a loan note due, and was served on the borrower. The service acts as an
 * acceleration notice that arrived on the same day (LAW 民法典#565). Pure. */
#pragma once
#include <stddef.h>
#include <stdint.h>

enum { SERVED_COMPLAINT_NOTE_SIZE = 256 };

struct served_complaint {
    char    note[SERVED_COMPLAINT_NOTE_SIZE]; /* the note's number; "" stands for all notes */
    int32_t day;                              /* counted since 1970 */
};
struct served_complaints {
    struct served_complaint *all;
    size_t                   n;
};
