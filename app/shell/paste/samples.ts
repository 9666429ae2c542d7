/** Texts to try in place of one's own, each in another input format. */
export const PASTE_SAMPLES = [
  {
    title: 'A request and its response',
    about: 'FindCoordinator, as xxd prints it. Select a field to see its characters.',
    text: `00000000: 0000 0019 000a 0000 0000 0002 0006 7368  ..............sh
00000010: 6f70 2d31 0007 6269 6c6c 696e 67         op-1..billing

00000000: 0000 0017 0000 0002 0000 0000 0001 0007  ................
00000010: 6b61 666b 612d 3100 0023 84              kafka-1..#.`,
  },
  {
    title: 'A typical mistake',
    about: 'An ApiVersions response that clients reject. See the cause, and apply the fix.',
    text: `# The client's request
0000001b 0012 0003 00000007 0006 73686f702d31 00 05 73686f70 04 312e30 00
# The response of a home-made broker
00000014 00000007 00 0000 02 0012 0000 0004 00 00000000 00`,
  },
  {
    title: 'A record batch',
    about: 'One record with its batch header and CRC, in base64.',
    text: 'AAAAAAAAAAAAAAA+AAAAAALK7ZFNAAAAAAAAAAABmcgswAAAAAGZyCzAAP//////////////////AAAAARgAAAABDGtldHRsZQA=',
  },
] as const
