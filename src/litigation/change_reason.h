/* Why a suit no longer says what its loan's records do, what is to be done about that once a court
 * has it, and by when. Pure. */
#pragma once
#include "base/date.h"

/* Bits, the weightiest first. Stored by name. */
enum change_reason {
    CHANGE_SETTLED = 1 << 0,  /* nothing is overdue any more */
    CHANGE_SOLD = 1 << 1,     /* these three are stops too: the claim is assigned, */
    CHANGE_GONE = 1 << 2,     /* somebody is dead or deregistered, */
    CHANGE_BANKRUPT = 1 << 3, /* or bankrupt */
    CHANGE_STOPPED = 1 << 4,  /* a stop that the suit did not have */
    CHANGE_PARTY = 1 << 5,    /* who is a party, his name or his number */
    CHANGE_RECOUNT = 1 << 6,  /* other sums for the suit's day */
    CHANGE_PAID = 1 << 7,     /* from that day on */
    CHANGE_PAPERS = 1 << 8,   /* whatever else a paper shows, such as an address */
};
enum { CHANGE_REASONS_N = 9 };

/* Of the bit 1 << place: "paid". */
const char *change_reason_name(size_t place);
/* A sentence, for the weightiest of these. */
const char *change_remedy(unsigned reasons);
/* The last day to do it, if staff are told on this one. hearing: year 0 where none is set. */
struct date change_last_day(unsigned reasons, struct date told_on, struct date hearing);
