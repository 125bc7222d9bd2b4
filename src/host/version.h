/* The program's build version. Only the main executable is linked with the version string, so that
 * a new commit does not relink every test. main passes the string to version_adopt. */
#pragma once
#include "base/bytes.h"

/* The executable contains VERSION_MARK, the version number, a space, the commit and a NUL. */
#define VERSION_MARK "@(#)guzheng "

struct build_version {
    char number[24]; /* The version number, such as "0.2.1893". */
    /* The Git commit, such as "73b5d82f01", with "+" if the source tree was modified. May be
     * empty. */
    char commit[24];
};

/* Finds the version in an executable's bytes. If there is none, returns false and leaves *out
 * unchanged. */
bool version_find_in_executable(struct bytes program, struct build_version *out);
/* Sets this program's version from a VERSION_MARK string. Call it before the first thread
 * starts. */
void version_adopt(const char *marked);
/* Returns this program's version. The number is "0.0.0" unless version_adopt was called. */
const struct build_version *version_own(void);
