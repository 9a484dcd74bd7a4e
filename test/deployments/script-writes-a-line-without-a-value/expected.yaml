error: 'start.sh","line":3,"column":1},"message":"Redis refuses the line'
