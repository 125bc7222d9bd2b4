/* The ways in which a defendant can be liable for a debt. Both bank and court use them. Pure. */
#pragma once

/* The kinds of liability, the lightest first. LIABLE_COLLATERAL: liable only with the
 * collateral. */
enum liability {
    LIABLE_UNNAMED,
    LIABLE_NONE,
    LIABLE_COLLATERAL,
    LIABLE_GENERAL,
    LIABLE_JOINT,
    LIABLE_DEBTOR
};

/* Indexed by enum liability. Records and API responses use the codes, and forms use the labels. */
extern const char *const liability_codes[], *const liability_labels[];
/* liability_of_code and liability_of_label return LIABLE_UNNAMED for an unknown text. */
enum liability liability_of_code(const char *code);
enum liability liability_of_label(const char *label);
