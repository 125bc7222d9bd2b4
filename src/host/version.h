/* Which build this program is. Only the program itself is linked with the number, so that a new
 * commit does not link every test anew; main hands it over. */
#pragma once
#include "base/bytes.h"

/* A program's file holds VERSION_MARK, the number, a space, the commit and a NUL. */
#define VERSION_MARK "@(#)guzheng "

struct version {
    char number[24]; /* "0.2.1893" */
    char commit[24]; /* "73b5d82f01", with "+" if files differed from it; may be empty */
};

/* Finds the first mark in the bytes of a program. False, and *out is unchanged: there is none. */
bool                  version_find(struct bytes program, struct version *out);
/* Called before the first thread starts. */
void                  version_adopt(const char *marked);
/* The number is "0.0.0" in a program that has adopted none. */
const struct version *version_own(void);
