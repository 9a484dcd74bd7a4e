sentinel: { enabled: true, masterSet: shop, downAfterMilliseconds: 4000 }
