/* A red seal hides the print beneath it from the networks, and its own words run into that print.
 * In red light it is nearly as bright as the paper. */
#pragma once
#include "document/recognition/picture.h"

enum {
    SEALS_MAX = 32, /* red patches of a seal's size that are looked at; each costs its area */
    SEAL_COPY_PIXELS_MAX = 16 * 1000 * 1000,
};

/* Seals fade that are round or oval, or lie over print. Other red stays, since some forms are
 * printed in it. *unfaded: the page as it was; it stays empty where nothing has faded, or the page
 * has more pixels than SEAL_COPY_PIXELS_MAX. GZ_MEMORY. */
enum gz_err red_seals_fade(struct picture *p, struct picture *unfaded);
